package decide

import (
	"molly/datalog"
	"molly/verify"
)

// search is what each search of a problem is given.
type search struct {
	*setup
	known  *findings
	budget *budget
	status *status
}

func newSearch(p Problem) search {
	s := search{setup: newSetup(p), budget: &budget{}}
	s.known = &findings{setup: s.setup}
	s.known.exempts = s.exemptsTransients()
	s.status = &status{known: s.known}
	return s
}

// setup is a problem, prepared for its searches.
type setup struct {
	Problem
	traits
	asked   Problem // before that preparation
	settled bool    // see [Answer.Settled]
	// verdictOnly skips vacuity and claims.
	verdictOnly bool
	// terse skips the partial proofs and the notes of a pass.
	terse bool
	// noLadder skips all bounded searches.
	noLadder bool
	bound    map[*verify.Verdict]*datalog.Program // see [Answer.Bound]
}

func newSetup(p Problem) *setup {
	s := &setup{Problem: p, traits: traitsOf(p), asked: p, bound: map[*verify.Verdict]*datalog.Program{}}
	if !p.open() {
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
	s.first = s.rungAt(s.firstRung())
	return s
}

// exemptsTransients reports whether the given EFF exempts the transient tuples after time 1.
func (p Problem) exemptsTransients() bool {
	return p.OpenEOT && !p.OpenEFF && p.Spec.EFF <= 1 && p.Program.Transients != nil
}

// part returns a separate search for a variant of the program, such as one with only some invariants.
func (s *setup) part(variant *datalog.Program) search {
	problem := s.Problem
	problem.Program, problem.Source = variant, nil
	problem.Options.Progress = nil
	return newSearch(problem)
}
