package circuit

import (
	"slices"

	"molly/failure"
)

// Valuation holds the value of every node of a circuit under one scenario.
type Valuation struct {
	faults faultMasks
	free   []Lit // the free variables that are true
	value  []bool
}

// Evaluate computes the value of every node under a scenario in normal form. The listed free variables
// are true, and the others are false.
//
// Normal form drops the omissions of crashed nodes, so the circuit must not depend on them. Lineage
// never does.
func (c *Circuit) Evaluate(s failure.Scenario, free ...Lit) *Valuation {
	v := &Valuation{faults: faultMasks{}, free: free, value: make([]bool, 0, c.Len())}
	v.faults.add(s, 1)
	c.Extend(v)
	return v
}

// Extend evaluates the nodes added to c since v was computed.
func (c *Circuit) Extend(v *Valuation) {
	for n := len(v.value); n < c.Len(); n++ {
		v.value = append(v.value, c.nodeValue(v, n))
	}
}

func (c *Circuit) nodeValue(v *Valuation, n int) bool {
	if x := c.varOf[n]; x >= 0 {
		return v.faults.of(c.fault[x]) != 0
	}
	if c.varOf[n] == freeVariable {
		return slices.Contains(v.free, Lit(n<<1))
	}
	for _, l := range c.lits[c.start[n]:c.start[n+1]] {
		if !v.Holds(l) {
			return false
		}
	}
	return true
}

// Holds reports the value of l.
func (v *Valuation) Holds(l Lit) bool { return v.value[l>>1] != l.Negated() }
