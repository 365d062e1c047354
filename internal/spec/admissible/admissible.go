// Package admissible finds the kinds of faults that a failure model enables, but that its bounds exclude.
// It also counts the admissible scenarios within the limits of a search.
package admissible

import (
	"fmt"
	"strings"

	"molly/failure"
)

// LeastEFF admits the shortest fault of every kind.
const LeastEFF = 4

// Exclusion is a kind of fault that no scenario can have.
type Exclusion struct{ Kind, Reason string }

// Excluded lists the exclusions of a failure model.
func Excluded(spec failure.Spec, nodes []string) (list []Exclusion) {
	add := func(kind, reason string) {
		if reason != "" {
			list = append(list, Exclusion{kind, reason})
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
			add(kind.name, whyExcluded(spec, nodes, kind.earliest))
		}
	}
	if spec.Reliable && spec.EFF < 3 {
		add("delay of a single message", fmt.Sprintf("it must end by EFF, which is %d; the shortest needs EFF 3", spec.EFF))
	} else if spec.Async && spec.EFF < 2 {
		add("fault of the asynchronous network", fmt.Sprintf("it is asynchronous only before EFF, which is %d", spec.EFF))
	} else if spec.Async && !spec.Reliable && spec.EFF < 4 {
		add("late or repeated arrival of a single message",
			fmt.Sprintf("it must be before EFF, which is %d; the earliest needs EFF 4", spec.EFF))
	}
	return list
}

// whyExcluded returns why a fault is inadmissible on the first node or link that may fail, or "".
func whyExcluded(spec failure.Spec, all []string, f failure.Fault) string {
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
			if (f.Kind.OfLink() && (f.To == f.Node || !spec.Lossy.Has(f.Node, f.To))) ||
				(f.Kind.OfNode() && !spec.Crashable.Has(f.Node)) || (f.Kind == failure.Pause && !spec.Pausable.Has(f.Node)) {
				continue
			}
			if f.Kind == failure.Crash && spec.Crashes == 0 {
				return "crashable is set, but crashes is 0"
			}
			if f.Kind == failure.Pause && spec.Pauses == 0 {
				return "pausable is set, but pauses is 0"
			}
			if err := (failure.Scenario{f}).Admissible(spec, all); err != nil {
				return strings.TrimPrefix(err.Error(), f.String()+": ")
			}
			return ""
		}
	}
	return reason
}
