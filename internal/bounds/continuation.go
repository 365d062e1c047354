package bounds

import (
	"context"
	"slices"

	"molly/circuit"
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

// A violation lasts if it is still there after this many rounds or rule firings.
const (
	longRounds  = 1000
	longFirings = 200_000
)

// continueRun doubles the length of a counterexample's run until its second half is free of
// violations, or it has the given rounds or longFirings. p must have the inputs of o.Spec, and name no time after named.
func continueRun(ctx context.Context, p *datalog.Program, o verify.Options, found verify.Judged, named, rounds int) (later future, err error) {
	if slices.ContainsFunc(found.Violated, func(v verify.Violation) bool { return v.Final(p) }) {
		return later, nil
	}
	ev, err := eval.New(p, o.Nodes, eval.Options{MaxFacts: o.MaxFacts})
	if err != nil {
		return later, err
	}
	onlyExpected, spec, extended := o.Outcomes == verify.FailureFree, o.Spec, false
	for spec.EOT = 2*max(spec.EOT, named) + 32; ; spec.EOT *= 2 {
		run, err := ev.Run(ctx, spec, found.Scenario)
		free := run // it is read only in the following cases
		if err == nil && (onlyExpected || p.JudgesPersistence()) {
			free, err = ev.Run(ctx, spec, nil)
		}
		if err != nil && later.lasts > 0 && ctx.Err() == nil {
			return later, nil // the previous run was the longest within the size limit
		} else if err != nil {
			return future{}, err
		}
		last, constants := spec, circuit.New()
		violated := func(o obligation.Obligation) bool { return o.Violated == circuit.True }
		for last.EOT > o.Spec.EOT && !slices.ContainsFunc(obligation.From(free, last, onlyExpected).Of(run.Lineage, constants), violated) {
			last.EOT--
		}
		if last.EOT <= spec.EOT/2 {
			return future{clears: last.EOT + 1}, nil
		}
		later.lasts = last.EOT
		// A violation that has just ended gets one more doubling to come back.
		if long := spec.EOT >= rounds || run.Firings() >= longFirings; long && (last.EOT == spec.EOT || extended) {
			return later, nil
		} else if long {
			extended = true
		}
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
