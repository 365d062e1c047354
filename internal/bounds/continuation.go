package bounds

import (
	"context"
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/obligation"
	"molly/verify"
)

// future describes a counterexample in a longer run without further faults or inputs. Both times are 0
// if the violation is final.
type future struct {
	clears int // the time from which the invariants hold
	lasts  int // otherwise, the latest time at which one was seen to be violated
}

// A violation lasts if it is still there after this many rounds or rule firings, and after
// watchedTimeouts periods of the slowest timer.
const (
	longRounds  = 1000
	longFirings = 200_000
)

// continueRun doubles the length of a counterexample's run until its second half is free of
// violations, or it is very long. p must have the inputs of o.Spec, and name no time after named.
func continueRun(ctx context.Context, p *datalog.Program, o verify.Options, found verify.Judged, named int) (later future, err error) {
	if slices.ContainsFunc(found.Violated, func(v verify.Violation) bool { return v.Final(p) }) {
		return later, nil
	}
	ev, err := eval.New(p, o.Nodes, eval.Options{MaxFacts: o.MaxFacts})
	if err != nil {
		return later, err
	}
	wasLong := false
	for until := 2*max(o.Spec.EOT, named) + 32; ; until *= 2 {
		run, err := obligation.Continue(ctx, ev, o.Spec, found.Scenario, o.Outcomes == verify.FailureFree, until)
		switch {
		case err != nil && later.lasts > 0 && ctx.Err() == nil:
			return later, nil // the previous run was the longest within the size limit
		case err != nil:
			return future{}, err
		case run.Clears() > 0:
			return future{clears: run.Clears()}, nil
		}
		later.lasts = run.Last
		// A violation that has just ended gets one more doubling to come back.
		long := (until >= longRounds || run.Firings() >= longFirings) && until >= watchedTimeouts*longestWait(run.Run)
		if wasLong || long && run.Last == until {
			return later, nil
		}
		wasLong = long
	}
}

// lastEvent returns the last time at which a fault or input of a scenario is in effect.
func lastEvent(faults []failure.Fault) (last int) {
	for _, f := range faults {
		last = max(last, f.Time, f.Until-1)
		if f.Kind == failure.Hold {
			last = max(last, f.Time+f.D)
		}
	}
	return last
}
