package decide

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"molly/datalog"
	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/spec/implies"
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
	brief    meter.Work // for the attempts that succeed soon if at all

	progress bool // it proves only the progress properties of a spec that has never invariants too
	limits   limits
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
	// Without lemmas, the exact search proves an election of three nodes in 1 unit, but rarely much more.
	if !onlyNever && !s.problem.lemmasSuitCaps() {
		brief, cancel := meter.WithLimit(ctx, s.brief)
		defer cancel()
		ctx = brief
	}
	for goesOn := true; goesOn && ctx.Err() == nil; {
		if s.known.scope == nil && onlyNever {
			s.tryFewerClients(ctx)
		}
		goesOn = s.limits != nil && s.proveAndRaise(ctx)
	}
	return s.limits != nil
}

// chooseLimits sets the first limits, given the attempt without any if that has failed.
//
// A lower constant could stop the protocol, or end a livelock that the real spec has. So progress gets only
// caps, whose proofs show that no livelock hides beyond them.
func (s *scopeProver) chooseLimits(failed *prove.Result, onlyNever bool) {
	lowers, byLemmas := onlyNever && s.problem.Source != nil, !onlyNever && s.problem.lemmasSuitCaps()
	grows := failed != nil && failed.SuggestedCap != ""
	s.limits = nil
	for _, seen := range s.known.samples.sequencesOf(s.problem.Program) {
		l := newLimit(seen.Sequence, seen.values)
		replacesConstant := l.Constant != "" && (lowers || (byLemmas && l.binds()))
		if grows || replacesConstant {
			s.limits = append(s.limits, l)
		}
	}
	if !lowers {
		s.limits.dropConstants()
	}
	if !s.limits.bind() || (failed != nil && failed.Cap == prove.InFlight) {
		s.limits = nil
		if failed != nil {
			s.limits, _ = s.limits.withCap(failed)
		}
	}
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
	if scope, _ := s.prove(ctx, fewer); scope.passes() {
		s.known.proveScope(scope, false)
	}
}

// proveAndRaise attempts the current limits, and reports whether it has chosen others to try next.
func (s *scopeProver) proveAndRaise(ctx context.Context) (goesOn bool) {
	var work meter.Work
	scope, err := s.prove(meter.Counting(ctx, &work))
	r := scope.Proof
	fails := r.Verdict == prove.Counterexample || err != nil
	switch {
	case s.known.decided():
		return false
	case fails:
		// A lower constant can break the protocol. A cap only removes runs.
		return s.limits.dropConstants()
	case r.SuggestedCap != "":
		s.limits, goesOn = s.limits.withCap(r)
		return goesOn
	case scope.passes():
		s.known.proveScope(scope, s.progress)
		return scopeGrowth*work <= s.forecast().most && s.limits.raise()
	}
	lemmasGaveUp := obstacle.SetOf(r.Obstacle).Lemmas != nil && r.Options.Eventually
	tooSmall := r.Verdict == prove.Proved || (r.Recovery == 0 && !lemmasGaveUp)
	return tooSmall && s.limits.raise()
}

// proveScope records a scope. If the only invariants of a spec need no recovery time, they state safety.
func (f *findings) proveScope(scope *Scope, ofProgress bool) {
	if ofProgress || scope.Proof.Recovery > 0 {
		f.recoveryScope = scope
	} else {
		f.scope = scope
	}
}

// passes reports whether the proof has succeeded, and exercises every property.
func (s *Scope) passes() bool {
	return s.Proof.Verdict == prove.Proved && s.Proof.Grounds().Grade() == verify.GradePass
}

// prove attempts a proof under the current limits, and with some smaller roles.
func (s *scopeProver) prove(ctx context.Context, smaller ...dedalus.Role) (scope *Scope, err error) {
	constants, caps := s.limits.settings()
	scope = &Scope{Proof: &prove.Result{}, Properties: NeverNames(s.problem.Program), Roles: smaller}
	for _, k := range constants {
		scope.Constants = append(scope.Constants, k.Name+"="+k.Value.String())
	}
	p := s.lowered(ctx, constants, smaller)
	if p == nil {
		return scope, errors.New("the constants or roles are invalid")
	}
	o, goal := prove.Options{Caps: caps, PreferLemmas: true}, "safety"
	if s.progress || scope.Properties == nil {
		goal, scope.Properties = "the invariants", invariantNames(p, func(implies.Kind) bool { return true })
		o.Settle, o.Eventually = s.problem.settled, s.problem.lemmasSuitCaps()
		o.PreferLemmas = o.Eventually
	} else if caps == nil && smaller == nil && !s.problem.mixed() {
		scope.guards = guardsOf(p, scope.Constants)
	}
	for _, q := range p.Claims() {
		scope.Properties = append(scope.Properties, q.Name)
	}
	if s.progress {
		goal, scope.Properties = "progress", progressNames(p)
	}
	if s.problem.mixed() {
		if p, err = p.Select(scope.Properties...); err != nil {
			return scope, err
		}
	}
	name := scopeName(scope, caps)
	s.status.announce("proving " + goal + " with " + name)
	ctx, end := worktrace.Begin(ctx, name)
	defer end()
	scope.Proof, err = s.known.attemptProof(ctx, p, o)
	if scope.passes() && scope.Proof.Recovery > 0 {
		worktrace.Report(ctx, worktrace.Proved)
	} else if scope.passes() {
		worktrace.Report(ctx, worktrace.ProvedSafety)
	}
	return scope, err
}

// lowered returns the program with other constants and roles, or nil if they are invalid.
func (s *scopeProver) lowered(ctx context.Context, constants []dedalus.Constant, smaller []dedalus.Role) *datalog.Program {
	if constants == nil && smaller == nil {
		return s.problem.Program
	}
	source := s.problem.Source
	if constants != nil {
		source, _ = source.WithConstants(ctx, constants...)
	}
	if source != nil && smaller != nil {
		source, _ = source.WithRoles(ctx, smaller...)
	}
	if source == nil {
		return nil
	}
	return source.Datalog()
}

func scopeName(scope *Scope, caps prove.Caps) string {
	settings := slices.Clone(scope.Constants)
	if len(caps) > 0 {
		settings = append(settings, caps.String())
	}
	for _, role := range scope.Roles {
		settings = append(settings, role.String())
	}
	return strings.Join(settings, ",")
}
