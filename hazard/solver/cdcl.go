package solver

import (
	"context"

	"molly/internal/base/cdcl"
)

// Limited is a solver whose work can be bounded deterministically. The [CDCL] backend is one.
type Limited interface {
	// Limit gives the following calls of Solve a shared budget of propagations and clause visits.
	Limit(work int64)
}

// Unlimited is the initial budget of a [Limited] solver.
const Unlimited = cdcl.Unlimited

// ErrBudget reports that a [Limited] solver has used up its budget. The solver remains usable.
var ErrBudget = cdcl.ErrBudget

// cdclSolver adapts Molly's own solver.
type cdclSolver struct {
	*cdcl.Solver
	budget int64
	buffer []cdcl.Literal
}

func (s *cdclSolver) convert(literals []Literal) []cdcl.Literal {
	s.buffer = convert(s.buffer[:0], literals)
	return s.buffer
}

func convert[L ~int | ~int32](list []cdcl.Literal, literals []L) []cdcl.Literal {
	for _, l := range literals {
		list = append(list, cdcl.Literal(l))
	}
	return list
}

func (s *cdclSolver) Limit(work int64)      { s.budget = work }
func (s *cdclSolver) NewVar() Literal       { return Literal(s.Solver.NewVar()) }
func (s *cdclSolver) Add(clause ...Literal) { s.Solver.Add(s.convert(clause)...) }
func (s *cdclSolver) Holds(l Literal) bool  { return s.Solver.Holds(cdcl.Literal(l)) }

func (s *cdclSolver) Solve(ctx context.Context, assumptions ...Literal) (bool, error) {
	before := s.Work()
	sat, err := s.Solver.Solve(ctx, s.budget, s.convert(assumptions)...)
	s.budget -= s.Work() - before
	return sat, err
}
