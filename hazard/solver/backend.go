package solver

import (
	"fmt"

	"molly/internal/base/cdcl"
)

// Backend names a SAT solver.
type Backend uint8

// The solvers. Gini is the zero value; CDCL is usually faster, and the default of the command line.
const (
	Gini Backend = iota
	Gophersat
	CDCL // Molly's own, which has budgets and proofs
)

var backendNames = [...]string{Gini: "gini", Gophersat: "gophersat", CDCL: "cdcl"}

// String returns the solver's name.
func (b Backend) String() string {
	if int(b) < len(backendNames) {
		return backendNames[b]
	}
	if c := b.command(); c != nil {
		return c[0]
	}
	return fmt.Sprintf("Backend(%d)", uint8(b))
}

// ParseBackend reads a solver's name.
func ParseBackend(name string) (Backend, error) {
	for b, n := range backendNames {
		if n == name {
			return Backend(b), nil
		}
	}
	return 0, fmt.Errorf("%q is not a solver: choose gini, gophersat or cdcl", name)
}

// New returns a solver without clauses.
func New(b Backend) Solver {
	switch b {
	case Gini:
		return newGini()
	case CDCL:
		return &cdclSolver{Solver: cdcl.New(), budget: Unlimited}
	case Gophersat:
		return &oneShot{solve: runGophersat}
	}
	if c := b.command(); c != nil {
		return &oneShot{solve: c.solve}
	}
	panic(fmt.Sprintf("solver: no solver has number %d", uint8(b)))
}
