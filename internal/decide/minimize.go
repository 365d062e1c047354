package decide

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"molly/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/random"
	"molly/internal/spec/implies"
	"molly/internal/spec/obligation"
	"molly/verify"
)

// Unminimized is the reason for an incomplete verdict if minimization got only a part of the effort.
const Unminimized = "the solver did not minimize the counterexample in a short time"

// minimize returns the verdict under bounds whose minimal counterexample lasts, so that a search under
// them finds it again. Failing that, it returns the counterexample that is known.
func (s *search) minimize(whole context.Context, fix *datalog.Program) *verify.Verdict {
	work := s.work
	known, reason := s.found, "a smaller scenario only ends too early"
	if known.Strategy != verify.Symbolic {
		// No search has succeeded under these bounds. It may take far longer than the proof did.
		work = max(work/partialPart, s.exactWork)
	}
	ctx, cancel := meter.WithLimit(whole, work)
	defer cancel()
	l := s.ladderAt(known.Spec)
	v, err := l.settle(ctx, true)
	if errors.Is(err, errPostponed) && !s.Loops && l.narrow() {
		v, err = l.settle(ctx, true)
	}
	if err == nil && v.Kind == verify.Counterexample {
		known = l.unfold(ctx, l.withLaterFaults(ctx, v), fix)
		s.Loops = false
		if s.narrowed == everything {
			return withoutGuesses(known)
		}
	} else if err != nil && !errors.Is(err, errPostponed) && !errors.Is(err, errEndsEarly) {
		reason = DescribeLimit(err)
		s.Limit = err
		if whole.Err() == nil && errors.Is(err, meter.ErrExhausted) {
			reason = Unminimized
		}
		known = s.shrunk(whole, known)
	}
	// The whole program may have other inputs and further violations.
	v, err = s.replay(context.WithoutCancel(ctx), known.Spec, known.Findings[0].Scenario)
	if TooLarge(err) { // the search derived fewer relations than a whole run does
		v = withoutGuesses(known)
	}
	if v == nil {
		s.err = cmp.Or(s.err, err, error(&verify.InternalError{Text: "a counterexample does not replay"}))
		return nil
	}
	v.Strategy = known.Strategy
	v.Complete = len(v.Findings[0].Scenario) == 0
	if !v.Complete {
		v.Reason = reason
	}
	return v
}

// withLaterFaults minimizes a violation of never again, with faults until it occurs. The rounds that another
// invariant needs for recovery keep EFF early, and it can take many early faults to replace a late one.
func (l *ladder) withLaterFaults(ctx context.Context, v *verify.Verdict) *verify.Verdict {
	found := v.Findings[0]
	i := slices.IndexFunc(found.Violated, l.isNever)
	keptEarly := l.eventual && l.OpenEOT && l.OpenEFF
	if i < 0 || !keptEarly || found.Scenario.Size() <= 1 || found.Violated[i].Time <= v.Spec.EFF {
		return v
	}
	ctx, cancel := l.refining(ctx)
	defer cancel()
	l.horizon = found.Violated[i].Time
	later, err := l.settle(ctx, true)
	if err == nil && later.Kind == verify.Counterexample && later.Findings[0].Scenario.Size() < found.Scenario.Size() {
		return later
	}
	l.noteFuture(obligation.Future{})
	return v
}

// refining limits a search that would only replace one minimal counterexample with a clearer one.
func (s *search) refining(ctx context.Context) (context.Context, context.CancelFunc) {
	return meter.WithLimit(ctx, max(s.work/partialPart, 2*s.exactWork))
}

func (s *search) isNever(v verify.Violation) bool { return v.Relation == s.Program.Never }

// shrunk shortens a counterexample that the solver could not minimize.
func (s *search) shrunk(ctx context.Context, known *verify.Verdict) *verify.Verdict {
	run, _ := s.shortened(ctx, s.violationOf(known))
	o, fit := s.options(run.spec), random.Fit{EOT: s.OpenEOT, EFF: s.OpenEFF}
	small, err := random.Shrink(ctx, s.Program, o, run.faults, fit)
	if err != nil {
		return known
	}
	v, _ := s.replay(ctx, small.Spec, small.Scenario) // an error leaves the known one
	if v == nil || !s.lasts(ctx, v) {
		return known
	}
	v.Strategy = known.Strategy
	s.Loops = false
	return v
}

// lasts reports whether a shrunk counterexample is known to outlast a longer run, and then sets Lasts.
func (s *search) lasts(ctx context.Context, v *verify.Verdict) bool {
	later, err := s.pursue(ctx, s.violationOf(v))
	if err != nil || later.Clears > 0 {
		return false
	}
	s.noteFuture(later)
	return true
}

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

// unfold lengthens the run of a lasting violation until the protocol has done all that it will. In a
// shorter run, the cause could blame a message that is merely on its way.
func (l *ladder) unfold(ctx context.Context, v *verify.Verdict, fix *datalog.Program) *verify.Verdict {
	if l.Lasts == 0 || !l.OpenEOT {
		return v
	}
	eot := recoveringUntil(ctx, l.Problem, v.Spec, v.Findings[0].Scenario)
	if fix != nil {
		fixed := l.part(fix)
		eot = max(eot, recoveringUntil(ctx, fixed.Problem, v.Spec, v.Findings[0].Scenario))
		// The replay on the fix reports an error in it.
		if failing, _ := fixed.replay(ctx, v.Spec, v.Findings[0].Scenario); failing != nil {
			later, _ := fixed.pursue(ctx, fixed.violationOf(failing))
			eot = max(eot, later.Clears)
		}
	}
	if eot <= v.Spec.EOT {
		return v
	}
	ctx, cancel := l.refining(ctx)
	defer cancel()
	l.slack += eot - v.Spec.EOT
	if longer, err := l.settle(ctx, true); err == nil && longer.Kind == verify.Counterexample {
		return longer
	}
	return v
}

// replay runs a scenario on the whole problem. The verdict is nil unless the scenario is admissible
// under these bounds and violates an invariant. The context limits only the listing of the inputs,
// because its end must not discard a finding.
func (s *search) replay(ctx context.Context, spec failure.Spec, sc failure.Scenario) (v *verify.Verdict, err error) {
	if err := spec.Validate(len(s.Nodes)); err != nil {
		return nil, err
	}
	p, err := s.Program.ForRuns(ctx, s.Nodes, spec, sc)
	if err != nil {
		return nil, err
	}
	return s.replayOn(ctx, p, spec, sc)
}

// replayOn is replay for a program that has the inputs of the scenario.
func (s *search) replayOn(
	ctx context.Context, p *datalog.Program, spec failure.Spec, sc failure.Scenario,
) (v *verify.Verdict, err error) {
	o := s.options(spec)
	o.Spec.Inputs = p.Choices()
	// A random run can name the default of a choice, which the whole list leaves out.
	sc, err = o.Spec.Inputs.FindAll(slices.DeleteFunc(slices.Clone(sc), func(f failure.Fault) bool {
		_, err := o.Spec.Inputs.Find(f)
		return err != nil && f.IsChoice()
	}))
	if err != nil || sc.Admissible(o.Spec, s.Nodes) != nil {
		return nil, nil
	}
	run, err := verify.Judge(context.WithoutCancel(ctx), p, o, sc)
	if err != nil || len(run.Violated) == 0 {
		return nil, err
	}
	run.Run = nil
	v = s.newVerdict(verify.Counterexample, spec, p)
	v.Findings = []verify.Finding{{Judged: *run, Alike: 1}}
	v.Executions = 1
	return v, nil
}
