// Package ic3 decides reachability in sequential circuits with IC3 (Bradley, 2011), in the form
// of property directed reachability (Eén, Mishchenko and Brayton, 2011).
//
// Reachable states from simulation guide the search: they suggest two-literal invariants
// (seed.go) and refute generalizations without a SAT query (sample.go). No result depends on
// them, and package proofcheck checks an invariant without the search.
package ic3

import (
	"molly/eval/circuit"
	"molly/internal/proof/trusted/sequential"
)

// System is a sequential circuit that can be simulated and searched.
type System struct {
	*sequential.System
	netlist *netlist // nil until the first simulation
}

// The search shares these types with the checker of its invariants.
type (
	Literal = sequential.Literal
	Cube    = sequential.Cube
)

// subsumes reports whether all literals of c are in d.
func subsumes(c, d Cube) bool {
	for len(c) > 0 {
		if len(c) > len(d) || c[0] < d[0] {
			return false
		}
		if c[0] == d[0] {
			c = c[1:]
		}
		d = d[1:]
	}
	return true
}

// state is the set of true latches.
type state []uint64

func newState(latches int) state { return make(state, (latches+63)/64) }

// literal returns the literal of a latch that holds in s.
func (s state) literal(latch int) Literal {
	return Literal(2*latch) + Literal(^s[latch>>6]>>(latch&63)&1)
}

func (s state) isIn(c Cube) bool {
	for _, l := range c {
		if s[l>>7]>>(l>>1&63)&1 == uint64(l&1) {
			return false
		}
	}
	return true
}

// Trace lists, for each step from the initial state, the indexes of the true inputs.
type Trace [][]int

// Influence marks the circuit nodes on which a root or Enabled depends in any number of steps.
func (s *System) Influence(roots ...circuit.Lit) []bool {
	next := map[int]circuit.Lit{}
	for _, l := range s.Latches {
		next[l.Lit.Node()] = l.Next
	}
	marked := make([]bool, s.Circuit.Len())
	for stack := append([]circuit.Lit{s.Enabled}, roots...); len(stack) > 0; {
		l := stack[len(stack)-1]
		stack = stack[:len(stack)-1]
		if marked[l.Node()] {
			continue
		}
		marked[l.Node()] = true
		stack = append(stack, s.Circuit.Children(l)...)
		if n, isLatch := next[l.Node()]; isLatch {
			stack = append(stack, n)
		}
	}
	return marked
}
