package decide

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/proof/portfolio"
	"molly/internal/spec/implies"
	"molly/internal/spec/roles"
	"molly/verify/prove"
)

// This file attempts the proof of one scope. scope_proofs.go chooses the scopes.

// scopeProblem is the problem for a scope. Its program is nil if the constants or roles are invalid.
type scopeProblem struct {
	scope   *Theorem // its proof has only the options so far
	program *datalog.Program
	goal    string // for the status line
}

// prepare returns the problem under the current limits, for an instance of the spec.
func (s *scopeProver) prepare(ctx context.Context, instance roles.Instance) scopeProblem {
	constants, caps := s.limits.settings()
	if caps == nil {
		caps = maps.Clone(s.problem.caps)
	}
	maps.Copy(caps, s.problem.caps)
	smaller := instance.Resized
	scope := &Theorem{Goal: Safety, Smaller: true, Proof: &prove.Result{}}
	scope.Properties, scope.Roles = NeverNames(s.problem.Program), smaller
	for _, k := range constants {
		scope.Constants = append(scope.Constants, k.Name+"="+k.Value.String())
	}
	p := s.lowered(ctx, constants, instance)
	if p == nil {
		return scopeProblem{scope: scope}
	}
	o, goal := prove.Options{Caps: caps, PreferLemmas: true}, "safety"
	if s.progress || scope.Properties == nil {
		goal, scope.Properties = "the invariants", invariantNames(p, func(implies.Kind) bool { return true })
		o.Settle, o.Eventually = s.problem.settled, s.problem.lemmasSuitCaps()
		o.PreferLemmas, scope.Goal = o.Eventually, Progress
	} else if caps == nil && smaller == nil && !s.problem.mixed() && !slices.ContainsFunc(s.limits, (*limit).lowersSize) {
		scope.Guards = guardsOf(p, scope.Constants)
	}
	for _, q := range p.Claims() {
		scope.Properties = append(scope.Properties, q.Name)
	}
	if s.progress {
		goal, scope.Properties = "progress", progressNames(p)
	}
	if s.problem.mixed() {
		p, _ = p.Select(scope.Properties...) // lower constants can remove one
	}
	if p != nil {
		scope.Proof.Options = s.problem.at(instance).proofOptions(p, o)
	}
	return scopeProblem{scope, p, goal}
}

// prove attempts a proof under the current limits, for an instance of the spec.
//
// A scope counts only if it exercises every property. So the attempt ends once the samples of its search for
// lemmas fail to do that, unless no larger scope is left.
func (s *scopeProver) prove(ctx context.Context, instance roles.Instance) (scope *Theorem, err error) {
	problem := s.prepare(ctx, instance)
	scope = problem.scope
	if problem.program == nil {
		return scope, errors.New("the constants or roles are invalid")
	}
	name := scopeName(scope)
	s.status.announce("proving " + problem.goal + " with " + name)
	s.known.noteUnfinished(new(*scope), s.progress)
	traced, end := worktrace.Begin(ctx, name)
	defer end()
	attempt := s.attempt
	*attempt = portfolio.Attempt{NeedsPass: true}
	hasLarger := instance.Resized != nil || s.limits.canRise()
	needless := func() bool { return (attempt.Unexercised && hasLarger) || s.outdated() }
	var work meter.Work
	needed, cancel := until(meter.Counting(traced, &work), needless)
	defer cancel()
	o := scope.Proof.Options
	o.Attempt = attempt
	scope.Proof, err = s.known.attemptWith(needed, problem.program, o)
	if ctx.Err() != nil && !scope.passes() && advances(attempt, work) {
		return scope, err
	}
	s.known.noteUnfinished(nil, s.progress)
	if scope.Proof.Verdict == prove.Proved && !scope.passes() {
		s.known.noteTooSmall(scope)
	}
	if scope.passes() && scope.Proof.Recovery > 0 {
		worktrace.Report(traced, worktrace.Proved)
	} else if scope.passes() {
		worktrace.Report(traced, worktrace.ProvedSafety)
	} else if needless() {
		worktrace.Report(traced, worktrace.TooSmall)
		err = nil
	}
	return scope, err
}

// lowered returns the program of an instance with other constants, or nil if they are invalid.
func (s *scopeProver) lowered(ctx context.Context, constants []dedalus.Constant, instance roles.Instance) *datalog.Program {
	if constants == nil && instance.Resized == nil {
		return s.problem.Program
	}
	source := instance.Source
	if source != nil && constants != nil {
		source, _ = source.WithConstants(ctx, constants...)
	}
	if source == nil {
		return nil
	}
	return source.Datalog()
}

func scopeName(scope *Theorem) string {
	settings := slices.Clone(scope.Constants)
	if caps := scope.Proof.Options.Caps; len(caps) > 0 {
		settings = append(settings, caps.String())
	}
	for _, role := range scope.Roles {
		settings = append(settings, role.String())
	}
	return strings.Join(settings, ",")
}
