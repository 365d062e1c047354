package failure

import (
	"fmt"
	"strings"
)

// LeastEFF admits the shortest fault of every kind.
const LeastEFF = 4

// Exclusion is a kind of fault that no scenario can have.
type Exclusion struct{ Kind, Reason string }

// Exclusions lists the exclusions of a failure model.
func (s Spec) Exclusions(nodes []string) (list []Exclusion) {
	add := func(kind, reason string) {
		if reason != "" {
			list = append(list, Exclusion{kind, reason})
		}
	}
	var declared Fault // the first instance of a fault rule
	for _, c := range s.Inputs.List() {
		if c.Fault.Kind == Declared && (declared.Time == 0 || c.Times[0] < declared.Time) {
			declared = c.Fault.At(c.Times[0])
		}
	}
	// The bounds permit a kind of fault if they permit its earliest instance at some node or link.
	for _, kind := range []struct {
		requested bool
		name      string
		earliest  Fault
	}{
		{s.Crashes > 0 || s.Crashable != "", "crash", Fault{Kind: Crash, Time: 1}},
		{s.Restarts > 0, "restart", Fault{Kind: Outage, Time: 1, Until: 2}},
		{s.Lossy != "" && !s.NoLoss, "message loss", Fault{Kind: Omission, Time: 1}},
		{s.Delay > 0, "delay", Fault{Kind: Late, Time: 1, D: 1}},
		{s.Twice, "duplication", Fault{Kind: Twice, Time: 1, D: 1}},
		{s.Pauses > 0 || s.Pausable != "", "pause", PauseOf("", 1, 2)},
		{s.Skew > 0, "clock fault", ClockOffset("", 1)},
		{declared.Time > 0, "declared fault", declared},
	} {
		if kind.requested {
			add(kind.name, whyExcluded(s, nodes, kind.earliest))
		}
	}
	if s.Reliable && s.EFF < 3 {
		add("delay of a single message", fmt.Sprintf("it must end by EFF, which is %d; the shortest needs EFF 3", s.EFF))
	} else if s.Async && s.EFF < 2 {
		add("fault of the asynchronous network", fmt.Sprintf("it is asynchronous only before EFF, which is %d", s.EFF))
	} else if s.Async && !s.Reliable && s.EFF < 4 {
		add("late or repeated arrival of a single message",
			fmt.Sprintf("it must be before EFF, which is %d; the earliest needs EFF 4", s.EFF))
	}
	return list
}

// whyExcluded returns why a fault is inadmissible on the first node or link that may fail, or "".
func whyExcluded(s Spec, all []string, f Fault) string {
	reason := "no node or link may fail"
	nodes := all
	if f.Kind.OfTuple() {
		nodes = []string{f.Node}
	}
	for _, f.Node = range nodes {
		receivers := []string{""}
		if f.Kind.OfLink() {
			receivers = all
		}
		for _, f.To = range receivers {
			if (f.Kind.OfLink() && (f.To == f.Node || !s.Lossy.Has(f.Node, f.To))) ||
				(f.Kind.OfNode() && !s.Crashable.Has(f.Node)) || (f.Kind == Pause && !s.Pausable.Has(f.Node)) {
				continue
			}
			if f.Kind == Crash && s.Crashes == 0 {
				return "crashable is set, but crashes is 0"
			}
			if f.Kind == Pause && s.Pauses == 0 {
				return "pausable is set, but pauses is 0"
			}
			if err := (Scenario{f}).Admissible(s, all); err != nil {
				return strings.TrimPrefix(err.Error(), f.String()+": ")
			}
			return ""
		}
	}
	return reason
}
