package laws

import (
	"molly/eval/circuit"
	"molly/internal/base/cdcl"
	"molly/internal/proof/trusted/sentset"
)

// A frame is a copy of a circuit in a SAT solver. It encodes each gate on first use.
type frame struct {
	circuit   *circuit.Circuit
	solver    *cdcl.Solver
	variables map[int]cdcl.Literal // by node
}

func newFrame(c *circuit.Circuit, solver *cdcl.Solver) *frame {
	f := &frame{c, solver, map[int]cdcl.Literal{}}
	solver.Add(f.literal(circuit.True))
	return f
}

func (f *frame) literal(l circuit.Lit) cdcl.Literal {
	if l != l.Positive() {
		return -f.literal(l.Not())
	}
	if known := f.variables[l.Node()]; known != 0 {
		return known
	}
	gate := f.solver.NewVar()
	f.variables[l.Node()] = gate
	converse := []cdcl.Literal{gate}
	for _, child := range f.circuit.Children(l) {
		operand := f.literal(child)
		f.solver.Add(-gate, operand)
		converse = append(converse, -operand)
	}
	if len(converse) > 1 {
		f.solver.Add(converse...)
	}
	return gate
}

// advance ties the latches to a state, and returns the next state.
func (f *frame) advance(latches []sentset.Latch, state []cdcl.Literal) (next []cdcl.Literal) {
	for i, l := range latches {
		f.solver.Add(f.literal(l.Lit), -state[i])
		f.solver.Add(-f.literal(l.Lit), state[i])
		next = append(next, f.literal(l.Next))
	}
	return next
}

// holds returns the value of a condition that was encoded before the last query.
func (f *frame) holds(l circuit.Lit) bool { return f.solver.Holds(f.literal(l)) }

// states returns the values of the latches before and after the round.
func (f *frame) states(latches []sentset.Latch) (before, after []bool) {
	for _, l := range latches {
		before = append(before, f.holds(l.Lit))
		after = append(after, f.holds(l.Next))
	}
	return before, after
}

func hasValue(l circuit.Lit, value bool) circuit.Lit {
	if value {
		return l
	}
	return l.Not()
}
