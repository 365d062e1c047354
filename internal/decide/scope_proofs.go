package decide

import (
	"cmp"
	"context"
	"slices"

	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/internal/proof/portfolio"
	"molly/internal/spec/counter"
	"molly/internal/spec/obstacle"
	"molly/internal/spec/roles"
	"molly/verify"
	"molly/verify/prove"
)

// scopeProver proves safety, or progress, in growing scopes, for a spec whose own proof is impossible or too slow.
type scopeProver struct {
	problem  *setup
	known    *findings
	status   *status
	forecast func() forecast
	attempt  *portfolio.Attempt // the current one
	whole    *portfolio.Attempt // on the spec as written
	outgrown func() bool        // see [scheduler.outgrown]
	trial    meter.Work         // for the first attempts with smaller windows or leases
	brief    meter.Work         // for the attempts that succeed soon if at all

	progress bool // it proves only the progress properties of a spec that has never invariants too
	limits   limits
	proofs   int  // of the ladder of limits, so far
	grows    bool // the limits were chosen for values that are known to grow
}

// scopeGrowth is the least factor by which one more value multiplies the work of a proof.
const scopeGrowth = 2

// run begins when the attempts without limits have failed, or are still going on. It reports whether it has
// found any value to limit.
func (s *scopeProver) run(ctx context.Context) (limited bool) {
	failed := s.known.attempt
	if !s.progress {
		failed = cmp.Or(s.known.safetyAttempt, failed)
	}
	if failed != nil && failed.Verdict != prove.Unknown {
		return false
	}
	onlyNever := !s.progress && NeverNames(s.problem.Program) != nil
	s.chooseLimits(failed, onlyNever)
	// Lemmas can name a relation that only copies the values, so the circuit may still suggest a better cap.
	guessed := !s.limitsSequence() && failed == nil && s.whole.Growing != nil
	if guessed {
		s.limits = append(s.limits, newLimit(counter.Sequence{Store: s.whole.Growing[0]}, nil))
	}
	if s.tryWithoutCaps(ctx) {
		return true
	}
	// Without lemmas, the exact search proves an election of three nodes in 1 unit, but rarely much more.
	if !onlyNever && !s.problem.lemmasSuitCaps() {
		brief, cancel := meter.WithLimit(ctx, s.brief)
		defer cancel()
		ctx = brief
	}
	for goesOn := true; goesOn && ctx.Err() == nil; {
		awaitsCap := s.grows && !s.limitsSequence() && failed == nil // the circuit may still suggest one
		if s.known.scope == nil && onlyNever && !awaitsCap {
			s.tryFewerNodes(ctx)
		}
		if s.known.scope == nil && onlyNever && !awaitsCap {
			s.tryFewerClients(ctx)
		}
		goesOn = s.limits != nil && !s.outdated() && s.proveAndRaise(ctx)
		if s.outdated() {
			s.chooseLimits(failed, onlyNever)
			goesOn = !s.tryWithoutCaps(ctx)
		}
	}
	return s.limits != nil && (!guessed || s.known.scope != nil)
}

func (s *scopeProver) limitsSequence() bool {
	return slices.ContainsFunc(s.limits, func(l *limit) bool { return !l.isSize })
}

// tryWithoutCaps attempts smaller windows and batches, and reports whether it has proved one. Such an instance is
// better than one with a cap, which can end each run before the window has filled or moved.
func (s *scopeProver) tryWithoutCaps(ctx context.Context) (proved bool) {
	all := s.limits
	isWindow := func(l *limit) bool { return l.lowersSize() && !l.isDuration }
	if !slices.ContainsFunc(all, isWindow) || !slices.ContainsFunc(all, (*limit).isCap) {
		return false
	}
	ctx, cancel := meter.WithLimit(ctx, s.trial)
	defer cancel()
	before := s.proofs
	s.limits = all.filter(func(l *limit) bool { return !l.isCap() })
	for goesOn := true; goesOn && ctx.Err() == nil; {
		goesOn = s.proveAndRaise(ctx) && !slices.ContainsFunc(s.limits, (*limit).isCap)
	}
	if s.proofs == before {
		s.limits = all
	}
	return s.proofs > before
}

// outdated reports whether growing values have been found since the limits were chosen.
func (s *scopeProver) outdated() bool { return s.outgrown() && !s.grows && s.known.scope == nil }

// chooseLimits sets the first limits, given the attempt without any if that has failed.
//
// A lower limit of a sequence could stop the protocol, or end a livelock that the real spec has. So progress gets
// caps instead, whose proofs show that no livelock hides beyond them.
func (s *scopeProver) chooseLimits(failed *prove.Result, onlyNever bool) {
	lowers, byLemmas := onlyNever && s.problem.Source != nil, !onlyNever && s.problem.lemmasSuitCaps()
	s.grows = s.outgrown() || (failed != nil && failed.SuggestedCap != "")
	s.limits = nil
	for _, seen := range s.known.samples.sequencesOf(s.problem.Program) {
		l := newLimit(seen.Sequence, seen.values)
		replacesConstant := l.Constant != "" && (lowers || (byLemmas && l.binds()))
		if s.grows || replacesConstant {
			s.limits = append(s.limits, l)
		}
	}
	if !lowers {
		s.limits, _ = s.limits.withoutConstants()
	}
	if !s.limits.bind() || (failed != nil && failed.Cap == prove.InFlight) {
		s.limits = nil
		if failed != nil {
			s.limits, _ = s.limits.withCap(failed)
		}
	}
	s.limits = s.limits.filter(func(l *limit) bool { return !l.isCap() || !s.hasCap(l.Store) })
	if source := s.problem.Source; source != nil {
		s.limits = append(s.limits, sizeLimits(source, s.known.samples.sequencesOf(s.problem.Program))...)
	}
}

// hasCap reports whether the user has set a cap on a relation.
func (s *scopeProver) hasCap(name string) bool {
	_, found := s.problem.caps[name]
	return found
}

// tryFewerClients attempts the current limits with one client fewer. That is far cheaper, so there is
// some scope even if the attempt with all clients does not finish. A failure can be due
// to the missing client, so it does not change the limits.
func (s *scopeProver) tryFewerClients(ctx context.Context) {
	source := s.problem.Source
	if source == nil {
		return
	}
	clients := roles.Clients(source, s.problem.Nodes)
	if clients == nil {
		return
	}
	fewer := dedalus.Role{Name: clients.Name, Nodes: clients.Nodes[:len(clients.Nodes)-1]}
	instance := s.problem.instance()
	instance.Resized = []dedalus.Role{fewer}
	instance.Source, _ = source.WithRoles(ctx, fewer)
	if scope, _ := s.prove(ctx, instance); scope.passes() {
		s.known.proveScope(scope, false)
	}
}

// leastNodes is the size of the smallest role in which a majority is not everyone.
const leastNodes = 3

// tryFewerNodes attempts the current limits for growing sizes of the largest role. A size can be too small for the
// spec, for example for a constant quorum, so a failure does not end the search.
func (s *scopeProver) tryFewerNodes(ctx context.Context) {
	if s.problem.Source == nil {
		return
	}
	role := roles.Largest(s.problem.Source)
	ctx, cancel := meter.WithLimit(ctx, s.brief)
	defer cancel()
	for size := leastNodes; role != nil && size < len(role.Nodes) && ctx.Err() == nil && !s.known.decided(); size++ {
		instance, err := s.problem.instance().Resize(ctx, *role, size)
		if err != nil {
			continue
		}
		if scope, _ := s.prove(ctx, instance); scope.passes() {
			s.known.proveScope(scope, false)
		}
	}
}

// proveAndRaise attempts the current limits, and reports whether it has chosen others to try next.
func (s *scopeProver) proveAndRaise(ctx context.Context) (goesOn bool) {
	var work meter.Work
	attempt := meter.Counting(ctx, &work)
	// Shorter durations change their ratios to the delay and the skew, which can make a proof much harder.
	if s.proofs == 0 && slices.ContainsFunc(s.limits, func(l *limit) bool { return l.isDuration && l.binds() }) {
		trial, cancel := meter.WithLimit(attempt, s.trial)
		defer cancel()
		attempt = trial
	}
	scope, err := s.prove(attempt, s.problem.instance())
	r := scope.Proof
	fails := r.Verdict == prove.Counterexample || err != nil || (attempt.Err() != nil && !scope.passes())
	switch {
	case s.known.decided():
		return false
	case fails:
		s.limits, goesOn = s.limits.safer()
		return goesOn
	case r.SuggestedCap != "":
		s.limits, goesOn = s.limits.withCap(r)
		return goesOn
	case scope.passes():
		s.known.proveScope(scope, s.progress)
		s.proofs++
		if !s.limits.raise() {
			return false
		}
		if next := s.prepare(ctx, s.problem.instance()); next.program != nil {
			s.known.noteUnfinished(next.scope, s.progress)
		}
		validation := r.ValidationWork // it has nearly the same budget for every scope
		return scopeGrowth*(work-validation)+validation <= s.forecast().most
	case s.outdated():
		return false
	}
	lemmasGaveUp := obstacle.SetOf(r.Obstacle).Lemmas != nil && r.Options.Eventually
	tooSmall := r.Verdict == prove.Proved || s.attempt.Unexercised || (r.Recovery == 0 && !lemmasGaveUp)
	return tooSmall && s.limits.raise()
}

// proveScope records a scope. If the only invariants of a spec need no recovery time, they state safety.
func (f *findings) proveScope(scope *Theorem, ofProgress bool) {
	scope.Decided = scope.among(scope.Proof.Properties)
	f.problem.asked.state(scope)
	if ofProgress || scope.Proof.Recovery > 0 {
		scope.Goal, f.recoveryScope = Progress, scope
	} else {
		scope.Goal, f.scope = Safety, scope
	}
}

// passes reports whether the proof has succeeded, and exercises every property.
func (s *Theorem) passes() bool {
	return s.Proof.Verdict == prove.Proved && s.Proof.Grounds().Grade() == verify.GradePass
}
