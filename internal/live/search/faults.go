package search

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"molly/internal/base/numeral"
	"molly/internal/live"
)

// checkFaults rejects a pass in which no requested fault applied, and warns about each one that did not.
func (r *Result) checkFaults(o Options) {
	if r.Gap != "" || len(r.Failures) > 0 || !o.FaultsRequested || r.Runs == 0 {
		return
	}
	var problems []string
	for _, kind := range o.Plan.Faults {
		if !r.Stats.Applied[kind] {
			problems = append(problems, kind+" "+r.whyNotApplied(kind))
		}
	}
	switch {
	case len(problems) == 0:
	case len(problems) == len(o.Plan.Faults):
		r.Gap = "no requested fault applied: choose other faults, or --nemesis none\n  " + strings.Join(problems, "\n  ")
	case !o.AllFaults:
		for _, problem := range problems {
			r.Notes = append(r.Notes, "warning: "+problem)
		}
	}
}

func (r *Result) whyNotApplied(kind string) string {
	_, injected := r.Stats.Applied[kind]
	network := live.Input{Fault: kind}.AffectsNetwork()
	switch {
	case network && r.Stats.SingleNode:
		return "needs at least 2 nodes"
	case !injected:
		return "was drawn in no run: raise --runs or --time-limit"
	case kind == live.Duplicate:
		return "had no effect: it applies to UDP datagrams between servers"
	case kind == live.Reset:
		return "had no effect: it applies to TCP data between servers"
	case network:
		return "had no effect: no packet used the affected links"
	case kind == live.DiskFull:
		return "had no effect: no server needed space on a full disk"
	}
	return "had no effect: no server synced a slow disk"
}

// overlap reports whether two faults among sorted inputs are active at the same time.
func overlap(inputs []live.Input) bool {
	var until time.Duration
	for _, in := range inputs {
		if isFault(in) && in.At < until {
			return true
		}
		until = max(until, in.Until)
	}
	return false
}

// RestartNotes describes the exits that a restart policy has excused, the most frequent first.
func RestartNotes(s live.Stats) (notes []string) {
	const listed = 5
	reasons := slices.Sorted(maps.Keys(s.Restarts))
	slices.SortStableFunc(reasons, func(a, b string) int { return s.Restarts[b] - s.Restarts[a] })
	for _, reason := range reasons[:min(len(reasons), listed)] {
		note := fmt.Sprintf("warning: %s after %s", numeral.Count(s.Restarts[reason], "restart"), reason)
		if seed, known := s.RestartSeeds[reason]; known {
			note += fmt.Sprintf(" (seed %d)", seed)
		}
		notes = append(notes, note)
	}
	if len(reasons) > listed {
		notes = append(notes, "warning: restarts for "+numeral.Count(len(reasons)-listed, "other reason"))
	}
	return notes
}
