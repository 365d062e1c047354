package obligation

import (
	"cmp"
	"context"

	"molly/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/spec/clock"
)

// Future describes a counterexample in a much longer run without further faults or inputs.
type Future struct {
	Clears int // the time from which the invariants hold, or 0
	Lasts  int // otherwise, the latest time at which one was seen to be violated
}

// A violation lasts if it is still there after this many rounds or rule firings, after [TimerSpan],
// and after [clock.Reach].
const (
	longRounds  = 1000
	longFirings = 200_000
)

// A run in which a slow timer still produces new tuples gets this many timeouts or rule firings.
const (
	slowTimeouts = 128
	slowFirings  = 5 * longFirings
)

// Follow decides whether a counterexample only ends too early. It doubles the length of the run until its
// second half is free of violations, or it is very long. Its arguments are those of [Continue].
//
// If a limit ends the runs before they can tell, that is the error, and Lasts is how far they got.
func Follow(
	ctx context.Context, ev *eval.Evaluator, spec failure.Spec, sc failure.Scenario, onlyExpected bool,
) (later Future, err error) {
	// Until expired, a timer can bring a cleared violation back. Until due, a retry can still clear it.
	expired := 2*max(spec.EOT, clock.TimersEnd(ev.Program())) + spareRounds
	due := max(expired, spec.EOT+clock.Reach(ev.Program()))
	overdue, wasLong := false, false
	for until := 2*spec.EOT + spareRounds; ; until *= 2 {
		if until < expired && expired < 2*until { // a slightly shorter run would only double the cost
			until = expired
		}
		run, err := Continue(ctx, ev, spec, sc, onlyExpected, until)
		if err != nil {
			longestThatFits := overdue && ctx.Err() == nil
			if later.Clears > 0 || longestThatFits {
				return later, nil
			}
			return later, cmp.Or(context.Cause(ctx), err)
		}
		if run.Clears() > 0 {
			later = Future{Clears: run.Clears()}
			if until >= expired {
				return later, nil
			}
			continue
		}
		later = Future{Lasts: run.Last}
		overdue = until >= due && (until >= longRounds || run.Firings() >= longFirings)
		long := overdue && until >= TimerSpan(run.Run) && !progresses(run.Run)
		// A violation that has just ended gets one more doubling to come back.
		if wasLong || (long && run.Last == until) {
			return later, nil
		}
		wasLong = long
	}
}

// spareRounds lengthens the shortest runs.
const spareRounds = 32

// progresses reports whether a run may be on its way to recovery, like a transfer whose chunks still arrive:
// a relation on which the invariants depend gains a new tuple in the second half of the run.
func progresses(run *eval.Run) bool {
	if run.EOT() >= slowTimeouts*LongestWait(run) || run.Firings() >= slowFirings {
		return false
	}
	p := run.Program()
	for id, matters := range p.Cone(judged(p), nil) {
		if r := p.Relations[id]; !matters || r.For != "" || p.BuiltIn(datalog.RelID(id)) || r.Name == p.LocalTime {
			continue
		}
		seen := map[string]bool{}
		for time := 1; time <= run.EOT(); time++ {
			for _, f := range run.At(datalog.RelID(id), time) {
				tuple := datalog.FormatArgs(run.Args(f))
				if !seen[tuple] && time > run.EOT()/2 {
					return true
				}
				seen[tuple] = true
			}
		}
	}
	return false
}

// TimerSpan returns the number of rounds for which the timers of a run may still have something new to do.
// It allows several periods of the slowest timer, because one timeout can start the next.
func TimerSpan(run *eval.Run) int {
	const timeouts = 8
	return timeouts * LongestWait(run)
}

// LongestWait returns the greatest age of a timer in a run. For a timer that is still running, that is
// only a lower bound on its period.
func LongestWait(run *eval.Run) (longest int) {
	for _, id := range run.Program().TimerAges() {
		for time := 1; time <= run.EOT(); time++ {
			for _, f := range run.At(id, time) {
				args := run.Args(f)
				longest = max(longest, int(args[len(args)-1].Number()))
			}
		}
	}
	return longest
}
