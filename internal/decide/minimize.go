package decide

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/spec/implies"
	"molly/internal/spec/obligation"
	"molly/verify"
)

// Unminimized is the reason for an incomplete verdict if minimization got only a part of the effort.
const Unminimized = "the solver did not minimize the counterexample in a short time"

// minimizer makes the counterexample of a search small and easy to read.
type minimizer struct {
	problem *setup
	known   *findings
	status  *status
	budget  *budget
}

func (s *scheduler) minimizer() minimizer { return minimizer{s.problem, s.known, s.status, s.budget} }

// deepeningAt returns a new search whose next bounds include some others.
func (m minimizer) deepeningAt(spec failure.Spec) *deepening {
	d := newDeepening(m.problem, m.known, m.status)
	d.horizon, d.slack = m.problem.depthOf(spec)
	return d
}

// minimize returns the verdict under bounds whose minimal counterexample lasts, so that a search under
// them finds it again. Failing that, it returns the counterexample that is known.
func (m minimizer) minimize(whole context.Context) *verify.Verdict {
	m.status.publish()
	known, reason := m.known.found, "a smaller scenario only ends too early"
	// Such a run can be far longer than it needs to be, and the solver would keep its bounds.
	short := m.known.withoutCircuit
	if short {
		known = m.shrunk(whole, known)
	} else if known.Strategy != verify.Symbolic {
		known = m.cutAtTurn(whole, known)
	}
	ctx, cancel := meter.WithLimit(whole, m.solverWork(known))
	defer cancel()
	d := m.deepeningAt(known.Spec)
	v, err := d.settle(ctx, true)
	if errors.Is(err, errPostponed) && !m.known.loops && d.narrow() {
		v, err = d.settle(ctx, true)
	}
	if err == nil && v.Kind == verify.Counterexample {
		known = m.withLaterFaults(ctx, d, v)
		m.known.dropLoop()
		if m.known.narrowed == everything {
			return withoutGuesses(known)
		}
	} else if err != nil && !errors.Is(err, errPostponed) && !errors.Is(err, errEndsEarly) {
		reason = DescribeLimit(err)
		m.known.stoppedBy(err)
		if whole.Err() == nil && errors.Is(err, meter.ErrExhausted) {
			reason = Unminimized
		}
		if !short {
			known = m.shrunk(whole, known)
		}
	}
	// The whole program may have other inputs and further violations.
	v, err = m.problem.replay(context.WithoutCancel(ctx), known.Spec, known.Findings[0].Scenario)
	if TooLarge(err) { // the search derived fewer relations than a whole run does
		v = withoutGuesses(known)
	}
	if v == nil {
		m.known.fail(cmp.Or(err, error(&verify.InternalError{Text: "a counterexample does not replay"})))
		return nil
	}
	v.Strategy = known.Strategy
	v.Complete = len(v.Findings[0].Scenario) == 0
	if !v.Complete {
		v.Reason = reason
	}
	return v
}

// solverWork returns the work for minimizing a counterexample exactly.
func (m minimizer) solverWork(known *verify.Verdict) meter.Work {
	switch {
	case known.Strategy == verify.Symbolic:
		return m.budget.effort
	case !m.known.withoutCircuit:
		// The solver has not succeeded under the bounds of a proof attempt, and may take far longer than that did.
		return m.budget.effort / partialPart
	case m.problem.slowToList(known.Spec): // that is only its first step
		return 0
	case m.budget.slow(): // it then hardly ever succeeds, and the run is short already
		return m.budget.effort / gracePart
	}
	return m.budget.effort / partialPart
}

// withLaterFaults minimizes a violation of never again, with faults until it occurs. The rounds that another
// invariant needs for recovery keep EFF early, and it can take many early faults to replace a late one.
func (m minimizer) withLaterFaults(ctx context.Context, d *deepening, v *verify.Verdict) *verify.Verdict {
	found := v.Findings[0]
	i := slices.IndexFunc(found.Violated, m.problem.isNever)
	keptEarly := m.problem.eventual && m.problem.OpenEOT && m.problem.OpenEFF
	if i < 0 || !keptEarly || found.Scenario.Size() <= 1 || found.Violated[i].Time <= v.Spec.EFF {
		return v
	}
	ctx, cancel := m.budget.refining(ctx)
	defer cancel()
	d.horizon = found.Violated[i].Time
	later, err := d.settle(ctx, true)
	if err == nil && later.Kind == verify.Counterexample && later.Findings[0].Scenario.Size() < found.Scenario.Size() {
		return later
	}
	m.known.noteFuture(obligation.Future{})
	return v
}

// refining limits a search that would only replace one minimal counterexample with a clearer one.
func (b *budget) refining(ctx context.Context) (context.Context, context.CancelFunc) {
	return meter.WithLimit(ctx, max(b.effort/partialPart, 2*b.exact))
}

func (s *setup) isNever(v verify.Violation) bool { return v.Relation == s.Program.Never }

// withoutGuesses leaves a property undecided if its status may be due to the bounds, which were chosen for
// the counterexample alone.
func withoutGuesses(v *verify.Verdict) *verify.Verdict {
	for i, q := range v.Properties {
		lasts := implies.KindOf(q.Property).LaterEOT || slices.Equal(q.Scenario, v.Findings[0].Scenario)
		if q.Status != verify.StatusReached && (q.Status != verify.StatusViolated || !lasts) {
			v.Properties[i] = verify.PropertyVerdict{Property: q.Property, Status: verify.StatusUndecided}
		}
	}
	return v
}
