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

// continueRun follows a counterexample beyond its EOT. Both times of the result are 0 if the violation
// is final. p must have the inputs of o.Spec.
func continueRun(ctx context.Context, p *datalog.Program, o verify.Options, found verify.Judged) (obligation.Future, error) {
	if slices.ContainsFunc(found.Violated, func(v verify.Violation) bool { return v.Final(p) }) {
		return obligation.Future{}, nil
	}
	ev, err := eval.New(p, o.Nodes, eval.Options{MaxFacts: o.MaxFacts})
	if err != nil {
		return obligation.Future{}, err
	}
	return obligation.Follow(ctx, ev, o.Spec, found.Scenario, o.Outcomes == verify.FailureFree)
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
