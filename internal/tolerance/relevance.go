package tolerance

import (
	"slices"

	"molly/datalog"
	"molly/failure"
)

// The functions in this file return why a kind of fault does not apply to a program, or "".

func ignoresMessageFaults(p *datalog.Program, nodes []string) string {
	if len(nodes) < 2 || !slices.ContainsFunc(p.Rules, sendsToOthers) {
		return "no node sends a message to another"
	}
	return ""
}

func sendsToOthers(r datalog.Rule) bool {
	if r.Timing != datalog.Asynchronous {
		return false
	}
	from, to := *r.Location, r.Head.Args[0].Term
	sameVariable := from.Kind == datalog.Variable && to.Kind == datalog.Variable && from.Var == to.Var
	sameConstant := from.Kind == datalog.Constant && to.Kind == datalog.Constant && from.Value == to.Value
	return !sameVariable && !sameConstant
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

// NotCovered lists the kinds of faults that a failure model leaves out although they could affect
// the program.
func NotCovered(p *datalog.Program, spec failure.Spec, nodes []string) (kinds []string) {
	spec = Effective(spec)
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

// Effective disables the kinds of faults for which the model has no time before EFF.
func Effective(spec failure.Spec) failure.Spec {
	if spec.EFF > 1 {
		return spec
	}
	return withoutFiniteFaults(spec)
}

// EffectiveFor is [Effective], but keeps a reliable network if the queues of a program depend on it.
func EffectiveFor(p *datalog.Program, spec failure.Spec) failure.Spec {
	effective := Effective(spec)
	if p.KeepsCopies(spec) {
		effective.Async, effective.Reliable = true, true
	}
	return effective
}

// withoutFiniteFaults disables the kinds of faults that occur only before EFF. It keeps FIFO, which
// also orders the messages in a queue.
func withoutFiniteFaults(spec failure.Spec) failure.Spec {
	spec.NoLoss, spec.Delay, spec.Twice = true, 0, false
	spec.Async, spec.Reliable, spec.Restarts, spec.Pauses = false, false, 0, 0
	return spec
}
