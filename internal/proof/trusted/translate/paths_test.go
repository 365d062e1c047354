package translate_test

import (
	"testing"

	"molly/eval/circuit"
	"molly/hazard/solver"
	"molly/internal/proof/trusted/sequential"
)

// paths encodes the paths of a system from its initial state. It knows no input by name, so it
// shares no assumption about faults with the translation.
type paths struct {
	system  *sequential.System
	sat     solver.Solver
	next    map[int]circuit.Lit // by the node of a latch
	encoded map[gate]solver.Literal
}

// gate is a node of the circuit in a round.
type gate struct{ node, time int }

func newPaths(system *sequential.System) *paths {
	p := &paths{
		system: system, sat: solver.New(solver.CDCL),
		next: map[int]circuit.Lit{}, encoded: map[gate]solver.Literal{},
	}
	for _, latch := range system.Latches {
		p.next[latch.Lit.Node()] = latch.Next
	}
	return p
}

// at returns the literal for a condition in a round, counted from 1.
func (p *paths) at(time int, condition circuit.Lit) solver.Literal {
	g := gate{condition.Node(), time}
	if p.encoded[g] == 0 {
		p.encoded[g] = p.encode(g)
	}
	if negated := condition&1 == 1; negated {
		return -p.encoded[g]
	}
	return p.encoded[g]
}

func (p *paths) encode(g gate) solver.Literal {
	if next, isLatch := p.next[g.node]; isLatch && g.time > 1 {
		return p.at(g.time-1, next)
	} else if isLatch {
		return p.at(1, circuit.False)
	}
	lit, output := circuit.Lit(2*g.node), p.sat.NewVar()
	if _, isInput := p.system.Circuit.Fault(lit); isInput {
		return output
	}
	implied := []solver.Literal{output}
	for _, child := range p.system.Circuit.Children(lit) {
		operand := p.at(g.time, child)
		p.sat.Add(-output, operand)
		implied = append(implied, -operand)
	}
	p.sat.Add(implied...)
	return output
}

// exists reports whether some path satisfies all conditions.
func (p *paths) exists(t *testing.T, conditions []solver.Literal) bool {
	t.Helper()
	found, err := p.sat.Solve(t.Context(), conditions...)
	must(t, err)
	return found
}
