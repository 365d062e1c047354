package eval

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
)

// The facts of a strongly connected component are the unknowns of monotone Boolean equations
//
//	x = base ∨ (guard ∧ y) ∨ (guard ∧ y ∧ z) ∨ …
//
// A run corresponds to their least solution (Knaster–Tarski), which is computed as circuits for all
// scenarios at once. Linear systems, with one unknown per term, are solved by Gaussian elimination
// (elimination.go). Some others can be linearized (linearize.go). The rest are solved by Kleene
// iteration (rounds.go).

// A system holds one monotone Boolean equation for each of some mutually recursive facts.
type system struct {
	machine   *machine
	equations []equation
}

// An equation defines an unknown as the OR of the conditions in base and of its terms.
type equation struct {
	base  []circuit.Lit
	terms []term
}

// A term is the AND of its guard and some unknowns.
//
// Invariant: with is not empty, has no duplicates, and excludes the equation's own unknown, which
// cannot affect the least solution.
type term struct {
	guard circuit.Lit
	with  []int
}

// solve returns the least solution, by unknown. The result is undefined if evaluation was aborted.
func (s *system) solve() []circuit.Lit {
	if !s.linear() && !s.linearize() {
		return s.iterate()
	}
	return s.solveLinear()
}

func (s *system) linear() bool {
	for i := range s.equations {
		for _, t := range s.equations[i].terms {
			if len(t.with) > 1 {
				return false
			}
		}
	}
	return true
}

// solveLinear splits a linear system into components, of which linearization can create many, and
// solves each by elimination.
func (s *system) solveLinear() []circuit.Lit {
	solution := make([]circuit.Lit, len(s.equations))
	// position holds each unknown's index in the current component, or -1.
	position := slices.Repeat([]int{-1}, len(s.equations))
	datalog.Components(len(s.equations), func(v int, yield func(int)) {
		for _, t := range s.equations[v].terms {
			yield(t.with[0])
		}
	}, func(members []int) {
		if s.machine.err != nil {
			return
		}
		for i, v := range members {
			position[v] = i
		}
		e := newElimination(s.machine, len(members))
		for i, v := range members {
			q := &s.equations[v]
			e.base[i] = append(e.base[i], q.base...)
			for _, t := range q.terms {
				if j := position[t.with[0]]; j >= 0 {
					e.add(i, j, t.guard)
				} else {
					e.base[i] = append(e.base[i], s.machine.circuit.And(t.guard, solution[t.with[0]]))
				}
			}
		}
		for i, lit := range e.solve() {
			solution[members[i]] = lit
		}
		for _, v := range members {
			position[v] = -1
		}
	})
	return solution
}
