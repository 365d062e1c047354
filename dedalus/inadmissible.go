package dedalus

import (
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
	"molly/failure"
)

const (
	codeInadmissible = "inadmissible"
	codeNoSkew       = "no-skew"
)

// Inadmissible warns about each kind of fault that a setting requests but its other bounds exclude.
func (p *Program) Inadmissible(s Setting) Diagnostics { return p.Unignored(p.inadmissible(s)) }

func (p *Program) inadmissible(s Setting) (list Diagnostics) {
	spec := s.Spec
	warn := func(kind, reason string) {
		if reason != "" {
			d := Warned(codeInadmissible, "no %s is admissible under %v: %s", kind, spec, reason)
			d.Pos, d.Line = p.settings.Pos, p.Line(p.settings.Pos)
			list = append(list, d)
		}
	}
	var declared failure.Fault // the first instance of a fault rule
	for _, c := range spec.Inputs.List() {
		if c.Fault.Kind == failure.Declared && (declared.Time == 0 || c.Times[0] < declared.Time) {
			declared = c.Fault.At(c.Times[0])
		}
	}
	// The bounds permit a kind of fault if they permit its earliest instance at some node or link.
	for _, kind := range []struct {
		requested bool
		name      string
		earliest  failure.Fault
	}{
		{spec.Crashes > 0 || spec.Crashable != "", "crash", failure.Fault{Kind: failure.Crash, Time: 1}},
		{spec.Restarts > 0, "restart", failure.Fault{Kind: failure.Outage, Time: 1, Until: 2}},
		{spec.Lossy != "" && !spec.NoLoss, "message loss", failure.Fault{Kind: failure.Omission, Time: 1}},
		{spec.Delay > 0, "delay", failure.Fault{Kind: failure.Late, Time: 1, D: 1}},
		{spec.Twice, "duplication", failure.Fault{Kind: failure.Twice, Time: 1, D: 1}},
		{spec.Pauses > 0 || spec.Pausable != "", "pause", failure.PauseOf("", 1, 2)},
		{spec.Skew > 0, "clock fault", failure.ClockOffset("", 1)},
		{declared.Time > 0, "declared fault", declared},
	} {
		if kind.requested {
			warn(kind.name, excluded(s, kind.earliest))
		}
	}
	if spec.Reliable && spec.EFF < 3 {
		warn("delay of a single message", fmt.Sprintf("it must end by EFF, which is %d; the shortest needs EFF 3", spec.EFF))
	} else if spec.Async && spec.EFF < 2 {
		warn("fault of the asynchronous network", fmt.Sprintf("it is asynchronous only before EFF, which is %d", spec.EFF))
	} else if spec.Async && !spec.Reliable && spec.EFF < 4 {
		warn("late or repeated arrival of a single message",
			fmt.Sprintf("it must be before EFF, which is %d; the earliest needs EFF 4", spec.EFF))
	}
	if spec.Restarts == 0 && slices.ContainsFunc(p.program.Relations, func(r datalog.Relation) bool { return r.SyncedBy != "" }) {
		warn("lost write", "only a restart loses unsynced writes; set crashes and restarts")
	}
	return list
}

// unskewed warns if the program reads localtime although all clocks are exact, unless the directive
// sets skew: a setting of 0, there or in a flag that overrides it, is deliberate.
func (p *Program) unskewed(spec failure.Spec) Diagnostics {
	d := p.loaded
	if d.LocalTime == "" || spec.Skew > 0 || p.settings.Skew != nil {
		return nil
	}
	for _, r := range d.Rules {
		for _, l := range r.Body {
			if l.Kind != datalog.Comparison && d.Relations[l.Atom.Relation].Name == d.LocalTime {
				return Diagnostics{p.warning(l.Atom.Pos, d.LocalTime, codeNoSkew,
					"skew is not set, so localtime equals now at every node",
					"to let clocks differ, add `skew=1` to the directive or use verify --skew; "+
						"for exact clocks, add `skew=0` to the directive")}
			}
		}
	}
	return nil
}

// excluded returns why a fault is inadmissible on the first node or link that may fail, or "".
func excluded(s Setting, f failure.Fault) string {
	reason := "no node or link may fail"
	nodes := s.Nodes
	if f.Kind.OfTuple() {
		nodes = []string{f.Node}
	}
	for _, f.Node = range nodes {
		receivers := []string{""}
		if f.Kind.OfLink() {
			receivers = s.Nodes
		}
		for _, f.To = range receivers {
			if f.Kind.OfLink() && (f.To == f.Node || !s.Spec.Lossy.Has(f.Node, f.To)) ||
				f.Kind.OfNode() && !s.Spec.Crashable.Has(f.Node) || f.Kind == failure.Pause && !s.Spec.Pausable.Has(f.Node) {
				continue
			}
			if f.Kind == failure.Crash && s.Spec.Crashes == 0 {
				return "crashable is set, but crashes is 0"
			}
			if f.Kind == failure.Pause && s.Spec.Pauses == 0 {
				return "pausable is set, but pauses is 0"
			}
			if err := (failure.Scenario{f}).Admissible(s.Spec, s.Nodes); err != nil {
				return strings.TrimPrefix(err.Error(), f.String()+": ")
			}
			return ""
		}
	}
	return reason
}
