package decide

import (
	"cmp"
	"context"
	"slices"

	"molly/eval"
	"molly/failure"
	"molly/internal/spec/obligation"
	"molly/verify"
	"molly/verify/prove"
)

// follow continues a run beyond its EOT. It fails like [obligation.Follow].
func (p Problem) follow(ctx context.Context, spec failure.Spec, faults []failure.Fault) (obligation.Future, error) {
	return p.followRun(ctx, Run{Spec: spec, Faults: faults})
}

// followRun is follow for a run whose inputs may repeat.
func (p Problem) followRun(ctx context.Context, r Run) (obligation.Future, error) {
	subject, err := p.subject(r)
	if err != nil {
		return obligation.Future{}, err
	}
	return obligation.Follow(ctx, subject)
}

// subject prepares a run for [obligation.Follow].
func (p Problem) subject(r Run) (obligation.Subject, error) {
	r.Spec = r.Spec.Allowing(r.Faults)
	first, err := p.prepare(r.Spec, r.Faults)
	if err != nil {
		return obligation.Subject{}, err
	}
	unroll := func(until int) (*eval.Evaluator, failure.Scenario, error) {
		plain := r.unrolled(until)
		longer, err := p.prepare(plain.Spec, plain.Faults)
		if err != nil {
			return nil, nil, err
		}
		return longer.evaluator, longer.scenario, nil
	}
	return obligation.Subject{
		Evaluator: first.evaluator, Spec: first.spec, Scenario: first.scenario,
		OnlyExpected: p.Outcomes == verify.FailureFree, Patience: p.leastRounds,
		Period: r.loop.period, Unroll: unroll,
	}, nil
}

// LoopSustains reports whether one tuple is violated throughout the loop of a witness. That run is stuck
// even if the loop needs inputs. In contrast, a loop whose inputs keep adding tuples to pre is merely late.
func (p Problem) LoopSustains(ctx context.Context, w *prove.Witness) bool {
	if w.Loop.To == 0 {
		return false
	}
	if slices.ContainsFunc(w.Violated, func(v verify.Violation) bool { return v.Since > 0 }) {
		return true // a transient tuple has held since EFF
	}
	r, err := p.prepare(w.Spec, w.Scenario)
	if err != nil {
		return false
	}
	run, err := obligation.Continue(ctx, r.evaluator, r.spec, r.scenario, p.Outcomes == verify.FailureFree, r.spec.EOT)
	return err == nil && run.Sustains(w.Loop.From, r.spec.EOT)
}

// withoutPassing lengthens a counterexample with a final violation until its other violations have cleared,
// if they do. They are due to the chosen EOT, and would look like further bugs.
func (m minimizer) withoutPassing(ctx context.Context, v *verify.Verdict) *verify.Verdict {
	p, found := m.problem.bound[v], v.Findings[0]
	final := func(w verify.Violation) bool { return w.Final(p) }
	if !m.problem.OpenEOT || final(found.Violated[0]) || !slices.ContainsFunc(found.Violated, final) {
		return v
	}
	later, err := m.problem.follow(ctx, v.Spec, found.Scenario)
	if err != nil || later.Clears == 0 {
		return v
	}
	return m.lengthened(ctx, v, later.Clears)
}

// lengthened returns a counterexample with a later EOT, or else the given one.
func (m minimizer) lengthened(ctx context.Context, v *verify.Verdict, eot int) *verify.Verdict {
	spec, found := v.Spec, v.Findings[0]
	spec.EOT = eot
	spec.Inputs = nil
	// Only the solver can tell whether it is still minimal, and the status of each property.
	if v.Complete && (len(found.Scenario) > 0 || len(v.Properties) > 0) {
		limited, cancel := m.budget.refining(ctx)
		defer cancel()
		if longer, err := m.deepeningAt(spec).settle(limited, true); err == nil && longer.Kind == verify.Counterexample {
			return withoutGuesses(longer)
		}
	}
	longer, err := m.problem.replay(ctx, spec, found.Scenario)
	if longer == nil || err != nil {
		return v
	}
	longer.Strategy = v.Strategy
	longer.Executions = v.Executions
	longer.MinimizationExecutions = v.MinimizationExecutions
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
