package search

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"molly/internal/base/numeral"
	"molly/internal/code/live"
)

// checkFaults rejects a pass if a requested kind of fault was never injected, or if none applied. It
// only warns about a kind that cannot affect the system, because more runs would not help.
func (r *Result) checkFaults(o Options) {
	if r.Gap != "" || len(r.Failures) > 0 || !o.FaultsRequested || r.Runs == 0 {
		return
	}
	if missing := r.notInjected(o.Plan.Faults); len(missing) > 0 && o.RunsForFaults > 0 {
		advice := "raise --runs or --time-limit"
		if o.RunsForFaults > r.Runs {
			advice = fmt.Sprintf("use --runs %d or more", o.RunsForFaults)
		}
		r.Gap = "the campaign was too short to inject " + strings.Join(missing, ", ") + ": " + advice
		return
	}
	var problems []string
	for _, kind := range o.Plan.Faults {
		if !r.Stats.Applied[kind] {
			problems = append(problems, kind+" "+r.whyNotApplied(kind, o))
		}
	}
	if len(problems) == 0 {
		return
	}
	none := len(problems) == len(o.Plan.Faults)
	excused := o.Maelstrom && r.Stats.Faults > 0
	switch {
	case none && !excused:
		r.Gap = "no requested fault applied: choose other faults, or --nemesis none\n  " + strings.Join(problems, "\n  ")
	case none || !o.AllFaults:
		for _, problem := range problems {
			r.Notes = append(r.Notes, "warning: "+problem)
		}
	}
}

// notInjected returns the kinds that no run injected, although there were enough nodes.
func (r *Result) notInjected(kinds []string) []string {
	return slices.DeleteFunc(slices.Clone(kinds), func(kind string) bool {
		_, injected := r.Stats.Applied[kind]
		return injected || (r.Stats.SingleNode && live.Input{Fault: kind}.AffectsNetwork())
	})
}

func (r *Result) whyNotApplied(kind string, o Options) string {
	s := &r.Stats
	_, injected := s.Applied[kind]
	network := live.Input{Fault: kind}.AffectsNetwork()
	onlyServices := s.Messages > 0 && s.Messages == s.ServiceMessages
	switch {
	case network && s.SingleNode:
		return "needs at least 2 nodes"
	case !injected:
		return "was injected in no run: raise --runs or --time-limit"
	case network && onlyServices:
		return "had no effect: the nodes sent messages only to services; service-loss and service-delay affect those"
	case live.Input{Fault: kind}.AffectsServices():
		return "had no effect: it struck no message to or from a service"
	case kind == live.ReplyLoss:
		return "had no effect: it struck no reply to a client"
	case kind == live.Duplicate && o.Packets:
		return "had no effect: it applies to UDP datagrams between servers"
	case kind == live.Reset:
		return "had no effect: it applies to TCP data between simulated servers"
	case network:
		return "had no effect: it struck no traffic between nodes"
	case kind == live.DiskFull:
		return "had no effect: no server needed space on a full disk"
	case kind == live.SlowDisk:
		return "had no effect: no server synced a slow disk"
	}
	return "had no effect: its node was down or restarting"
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
