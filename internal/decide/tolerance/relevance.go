package tolerance

import (
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/decide"
	"molly/internal/decide/claim"
)

// The functions in this file return why a kind of fault does not apply to a program, or "".

func ignoresMessageFaults(p *datalog.Program, nodes []string) string {
	if !claim.SendsToOthers(p, nodes) {
		return "no node sends a message to another"
	}
	return ""
}

// A crashed node keeps evaluating its rules, so only messages and the crash relation show a crash.
func ignoresCrashes(p *datalog.Program, nodes []string) string {
	if p.Crash == datalog.NoRelation && ignoresMessageFaults(p, nodes) != "" {
		return "no node sends a message to another, and no rule reads crash"
	}
	return ""
}

func ignoresSkew(p *datalog.Program, _ []string) string {
	if p.LocalTime == "" {
		return "no rule reads localtime"
	}
	return ""
}

func refusesAsync(p *datalog.Program, nodes []string) string {
	if _, err := p.WithFaults(nodes, failure.Spec{}.WithAsync()); err != nil {
		return err.Error()
	}
	return ""
}

// OtherSizes is what no pass covers, whatever its failure model.
const OtherSizes = "other numbers of nodes"

// NotCovered lists the kinds of faults that a failure model leaves out although they could affect
// the program.
func NotCovered(p *datalog.Program, spec failure.Spec, nodes []string) (kinds []string) {
	spec = decide.Effective(spec)
	add := func(missing bool, kind string) {
		if missing {
			kinds = append(kinds, kind)
		}
	}
	if spec.Reliable && ignoresMessageFaults(p, nodes) == "" {
		add(spec.NoLoss, "loss")
		add(spec.FIFO, "reordering")
		add(!spec.Twice, "duplication")
	} else if !spec.Async && ignoresMessageFaults(p, nodes) == "" {
		add(spec.NoLoss, "loss")
		add(spec.Delay == 0, "delay")
		add(spec.FIFO && (spec.Delay > 0 || p.Queues != nil), "reordering")
		add(spec.Delay > 0, "unbounded delay")
		add(!spec.Twice, "duplication")
	}
	add(spec.Crashes == 0 && ignoresCrashes(p, nodes) == "", "crashes")
	add(spec.Restarts == 0, "restarts")
	add(spec.Pauses == 0, "pauses")
	add(spec.Skew == 0 && ignoresSkew(p, nodes) == "", "skew")
	return append(kinds, withoutRow(p, spec, nodes)...)
}

// NotProved is [NotCovered] for a proof, which covers every EFF.
func NotProved(p *datalog.Program, spec failure.Spec, nodes []string) []string {
	spec.EFF = 2
	return NotCovered(p, spec, nodes)
}
