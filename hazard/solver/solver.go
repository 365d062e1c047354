// Package solver provides one interface to gini, gophersat, the internal CDCL solver and external
// SAT solvers. [Prove] also produces proofs.
//
// Each solver is deterministic: unless a context ends, its answers depend only on the sequence of
// queries.
package solver

import "context"

// A Literal is a solver's variable, from 1, or its negation, as in DIMACS.
type Literal int32

// A Solver is an incremental SAT solver.
//
// No clause may have repeated or complementary literals, which break gophersat.
type Solver interface {
	// NewVar returns a fresh variable.
	NewVar() Literal
	// Add adds a clause permanently. The solver does not keep the slice.
	Add(clause ...Literal)
	// Solve reports whether the clauses are satisfiable under the assumptions. If ctx ends, it
	// returns ctx's error promptly, and the solver remains usable.
	Solve(ctx context.Context, assumptions ...Literal) (bool, error)
	// Holds reports the value of l in the model of the last Solve, which must have
	// been satisfiable, with nothing added since.
	Holds(l Literal) bool
}
