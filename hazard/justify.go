package hazard

import (
	"fmt"
	"slices"

	"molly/eval/circuit"
	"molly/failure"
)

// Justify returns a literal that holds in v's scenario and implies l in every scenario. It may add
// nodes to c.
//
// An AND is justified by all its children and an OR by its true children, recursively. An OR with
// at most width children also keeps its false children unchanged. Width 0 thus gives an exact
// version of the LDFI paper's loop, and a negative width gives l itself.
//
// l must hold in v, and v must cover all of l's nodes: call c.Extend(v) after building.
func Justify(c *circuit.Circuit, v *circuit.Valuation, l circuit.Lit, width int) circuit.Lit {
	return justify(c, v, l, width, v.Holds)
}

// JustifyFaults is like [Justify], but leaves the optional inputs open: an OR keeps each child that
// other inputs could make true under the same faults. The result thus holds in every scenario that
// has v's faults and satisfies l, and LDFI need not run each combination of inputs.
func JustifyFaults(c *circuit.Circuit, v *circuit.Valuation, l circuit.Lit, width int) circuit.Lit {
	known := make([]bool, 2*l.Node()+2) // by literal
	result := make([]bool, len(known))
	// possible evaluates a literal in three-valued logic. It is false only if no inputs make it true.
	var possible func(circuit.Lit) bool
	impossible := func(l circuit.Lit) bool { return !possible(l) }
	possible = func(l circuit.Lit) bool {
		if v.Holds(l) {
			return true
		}
		if known[l] {
			return result[l]
		}
		switch children := c.Children(l); {
		case len(children) == 0:
			f, isVariable := c.Fault(l)
			result[l] = isVariable && f.Kind == failure.Input
		case l.Negated():
			result[l] = slices.ContainsFunc(children, func(ch circuit.Lit) bool { return possible(ch.Not()) })
		default:
			result[l] = !slices.ContainsFunc(children, impossible)
		}
		known[l] = true
		return result[l]
	}
	return justify(c, v, l, width, possible)
}

func justify(c *circuit.Circuit, v *circuit.Valuation, l circuit.Lit, width int, keeps func(circuit.Lit) bool) circuit.Lit {
	if !v.Holds(l) {
		panic(fmt.Sprintf("hazard: literal %d has no justification: it does not hold", l))
	}
	if width < 0 {
		return l
	}
	j := justifier{c, keeps, width, slices.Repeat([]circuit.Lit{unjustified}, 2*l.Node()+2)}
	return j.justify(l)
}

// unjustified marks a literal whose justification has not been computed.
const unjustified = ^circuit.Lit(0)

type justifier struct {
	circuit *circuit.Circuit
	keeps   func(circuit.Lit) bool // selects the children of an OR
	width   int
	known   []circuit.Lit // by literal
}

// justify justifies a literal that j keeps. It recurses as deep as the circuit is.
func (j *justifier) justify(l circuit.Lit) circuit.Lit {
	if why := j.known[l]; why != unjustified {
		return why
	}
	children := j.circuit.Children(l)
	why := l
	switch {
	case len(children) == 0:
	case l.Negated():
		parts := make([]circuit.Lit, 0, len(children))
		for _, ch := range children {
			ch = ch.Not()
			if j.keeps(ch) {
				parts = append(parts, j.justify(ch))
			} else if len(children) <= j.width {
				parts = append(parts, ch)
			}
		}
		why = j.circuit.Or(parts...)
	default:
		parts := make([]circuit.Lit, len(children))
		for i, ch := range children {
			parts[i] = j.justify(ch)
		}
		why = j.circuit.And(parts...)
	}
	j.known[l] = why
	return why
}
