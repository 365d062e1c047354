package decide

import (
	"context"
	"errors"

	"molly/datalog"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/spec/counter"
	"molly/verify"
	"molly/verify/prove"
)

// A scope for progress has only caps. A lower constant could stop the protocol, or end a livelock that the real spec
// has. A cap only excludes runs, and its proof shows that a livelock cannot exceed it.

// CapSuitsProgress reports whether a proof of progress under a cap is worth trying. Lemmas must apply to the
// properties, and the attempt would be in vain if the protocol raises each counter by itself.
func CapSuitsProgress(p *datalog.Program, o prove.Options) bool {
	return lemmasApply(p, o, true) && counter.RaisedByInput(p)
}

// proveRecovery proves the progress properties under growing caps.
func (s *scopeProver) proveRecovery(ctx context.Context) {
	failed := s.known.attempt
	grows := failed != nil && failed.SuggestedCap != "" && failed.Cap != prove.InFlight
	for _, seen := range s.known.samples.sequencesOf(s.problem.Program) {
		if l := newLimit(seen.Sequence, seen.values); l.binds() && (grows || l.Constant != "") {
			s.limits = append(s.limits, l)
		}
	}
	if grows && s.limits == nil {
		s.limits, _ = s.limits.withCap(failed)
	}
	s.limits.dropConstants()
	for goesOn := len(s.limits) > 0; goesOn && ctx.Err() == nil; {
		goesOn = s.proveRecoveryAndRaise(ctx)
	}
}

// proveRecoveryAndRaise attempts the current caps, and reports whether it has chosen others to try next.
func (s *scopeProver) proveRecoveryAndRaise(ctx context.Context) (goesOn bool) {
	var work meter.Work
	scope, err := s.attemptRecovery(meter.Counting(ctx, &work))
	switch r := scope.Proof; {
	case s.known.decided():
	case errors.As(err, new(*verify.InternalError)):
		s.known.fail(err)
	case r.Verdict == prove.Counterexample:
		s.takeViolation(ctx, r)
	case r.SuggestedCap != "" && r.Cap != prove.InFlight:
		s.limits, goesOn = s.limits.withCap(r)
	case scope.passes():
		s.known.proveRecoveryScope(scope)
		return scopeGrowth*work <= s.forecast().most && s.limits.raise()
	case err == nil && (r.Verdict == prove.Proved || r.NoLemmas == ""): // the caps are too low for a pass
		return s.limits.raise()
	}
	return goesOn
}

func (f *findings) proveRecoveryScope(scope *Scope) { f.recoveryScope = scope }

func (s *scopeProver) attemptRecovery(ctx context.Context) (scope *Scope, err error) {
	_, caps := s.limits.settings()
	scope = &Scope{Properties: progressNames(s.problem.Program)}
	name := scopeName(scope, caps)
	s.status.announce("proving progress with " + name)
	ctx, end := worktrace.Begin(ctx, name)
	defer end()
	o := prove.Options{Caps: caps, Settle: s.problem.settled, Eventually: true, PreferLemmas: true}
	scope.Proof, err = s.problem.attempt(ctx, s.problem.selecting(scope.Properties), o)
	if scope.passes() {
		worktrace.Report(ctx, worktrace.Proved)
	}
	return scope, err
}

// progressNames returns the names of pre and post, and of the transient relations.
func progressNames(p *datalog.Program) (names []string) {
	for _, q := range p.Invariants() {
		if q.Kind == datalog.PostProperty {
			names = append(names, q.Name)
		}
	}
	return names
}
