package limit

import (
	"slices"

	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/proof/trusted/sentset"
)

// round is a copy of the system's round with other latches and inputs. It is built on demand.
type round struct {
	circuit *circuit.Circuit
	leaf    func(circuit.Lit) circuit.Lit // replaces a latch or an input; it is called once for each
	images  map[int]circuit.Lit           // by node of the circuit
}

func newRound(c *circuit.Circuit, leaf func(circuit.Lit) circuit.Lit) *round {
	return &round{c, leaf, map[int]circuit.Lit{circuit.True.Node(): circuit.True}}
}

// roundWithout returns the round of a system, with some of its inputs false.
func roundWithout(system *sentset.System, absent func(sentset.Input) bool) *round {
	r := newRound(system.Circuit, func(leaf circuit.Lit) circuit.Lit { return leaf })
	for _, in := range system.Inputs {
		if absent(in) {
			r.images[in.Lit.Node()] = circuit.False
		}
	}
	return r
}

// of returns the copy of a gate.
func (r *round) of(gate circuit.Lit) circuit.Lit {
	image, known := r.images[gate.Node()]
	if !known {
		image = r.copy(gate.Positive())
		r.images[gate.Node()] = image
	}
	return signed(image, gate)
}

func (r *round) copy(gate circuit.Lit) circuit.Lit {
	operands := slices.Clone(r.circuit.Children(gate))
	if len(operands) == 0 {
		return r.leaf(gate)
	}
	for i := range operands {
		operands[i] = r.of(operands[i])
		if operands[i] == circuit.False {
			return circuit.False
		}
	}
	return r.circuit.And(operands...)
}

// signed negates a literal if another one is negated.
func signed(l, like circuit.Lit) circuit.Lit {
	if like.Negated() {
		return l.Not()
	}
	return l
}

// cofactor returns a gate that equals the given one if a variable has some value. It replaces the
// variable only down to some depth.
func cofactor(c *circuit.Circuit, gate, variable, value circuit.Lit, depth int) circuit.Lit {
	if gate.Positive() == variable {
		return signed(value, gate)
	}
	operands := slices.Clone(c.Children(gate))
	if depth == 0 || len(operands) == 0 {
		return gate
	}
	for i := range operands {
		operands[i] = cofactor(c, operands[i], variable, value, depth-1)
	}
	return signed(c.And(operands...), gate)
}

func newVariable(c *circuit.Circuit) circuit.Lit { return c.Var(failure.Choose("limit", c.Len(), 0)) }

func implies(c *circuit.Circuit, premise, conclusion circuit.Lit) circuit.Lit {
	return c.Or(premise.Not(), conclusion)
}
