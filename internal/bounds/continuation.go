package bounds

import (
	"cmp"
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
	return follow(ctx, p, o, found.Scenario)
}

func follow(ctx context.Context, p *datalog.Program, o verify.Options, sc failure.Scenario) (obligation.Future, error) {
	ev, err := eval.New(p, o.Nodes, eval.Options{MaxFacts: o.MaxFacts})
	if err != nil {
		return obligation.Future{}, err
	}
	return obligation.Follow(ctx, ev, o.Spec, sc, o.Outcomes == verify.FailureFree)
}

// withoutPassing lengthens a counterexample with a final violation until its other violations have cleared,
// if they do. They are due to the chosen EOT, and the cause would explain them instead.
func (s *search) withoutPassing(ctx context.Context, v *verify.Verdict) *verify.Verdict {
	p, found := s.bound[v], v.Findings[0]
	final := func(w verify.Violation) bool { return w.Final(p) }
	if !s.OpenEOT || final(found.Violated[0]) || !slices.ContainsFunc(found.Violated, final) {
		return v
	}
	later, err := follow(ctx, p, s.options(v.Spec), found.Scenario)
	if err != nil || later.Clears == 0 {
		return v
	}
	spec := v.Spec
	spec.EOT, spec.Inputs = later.Clears, nil
	if v.Complete && len(found.Scenario) > 0 { // only the solver can tell whether it is still minimal
		s.horizon, s.slack = s.position(spec)
		if longer, err := s.settle(ctx, true); err == nil && longer.Kind == verify.Counterexample {
			return withoutGuesses(longer)
		}
	}
	longer, _, err := s.replay(ctx, spec, found.Scenario)
	if longer == nil || err != nil {
		return v
	}
	longer.Strategy, longer.Executions, longer.MinimizationExecutions = v.Strategy, v.Executions, v.MinimizationExecutions
	longer.Complete = len(found.Scenario) == 0
	if !longer.Complete {
		longer.Reason = cmp.Or(v.Reason, Unminimized)
	}
	return longer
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
