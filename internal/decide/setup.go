package decide

import (
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/spec/roles"
	"molly/verify"
)

// setup is a problem, prepared for its searches. It is their input.
type setup struct {
	Problem
	traits
	asked   Problem // before that preparation
	settled bool    // see [Answer.Settled]
	// bound remembers the program whose inputs each verdict refers to; see [Answer.Bound].
	bound    map[*verify.Verdict]*datalog.Program
	unlisted []failure.Spec // see slowToList
}

func newSetup(p Problem) *setup {
	s := &setup{Problem: p, traits: traitsOf(p), asked: p, bound: map[*verify.Verdict]*datalog.Program{}}
	if !p.IsOpen() {
		s.first = p.Spec
		return s
	}
	s.Spec.Inputs = nil
	// EFF 0 means "no message faults", but it would also exempt every transient tuple that appears after
	// time 1. So those faults are disabled instead, if the failure model can express that.
	if p.exemptsTransients() && !NeedsEFF(p.Program, p.Spec) {
		s.Spec = Effective(s.Spec)
		s.OpenEFF = true
	}
	// No protocol can react to a crash at EOT, so crashes must end with the other faults.
	s.settled = s.eventual && s.Spec.Crashes > 0 && s.Spec.CrashUntil == 0
	s.first = s.boundsAt(s.firstDepth())
	return s
}

// exemptsTransients reports whether the given EFF exempts the transient tuples after time 1.
func (p Problem) exemptsTransients() bool {
	return p.OpenEOT && !p.OpenEFF && p.Spec.EFF <= 1 && p.Program.Transients != nil
}

// instance returns the spec with the nodes that the user has asked for.
func (s *setup) instance() roles.Instance {
	return roles.Instance{Source: s.Source, Nodes: s.Nodes, Spec: s.Spec}
}

// at returns a copy with the nodes and the failure model of another instance.
func (s *setup) at(instance roles.Instance) *setup {
	other := *s
	other.Nodes, other.Spec = instance.Nodes, instance.Spec
	return &other
}

// variant returns the problem for another program, such as one with only some invariants.
func (s *setup) variant(program *datalog.Program) *setup {
	problem := s.Problem
	problem.Program, problem.Source = program, nil
	problem.Options.Progress = nil
	return newSetup(problem)
}
