package circuit

import "slices"

// MarkRelaxable lets a [Relaxation] ignore one child of an AND. It does nothing if gate is not an
// AND with that child.
func (c *Circuit) MarkRelaxable(gate, child Lit) {
	if gate.Negated() || !slices.Contains(c.Children(gate), child) {
		return
	}
	if c.relaxable == nil {
		c.relaxable = map[Lit]Lit{}
	}
	c.relaxable[gate] = child
}

// A Relaxation over-approximates functions as ternary simulation does: each marked child is
// unknown, and takes the value that helps to satisfy the function. Functions that differ only in
// marked children then become the same node.
type Relaxation struct {
	circuit *Circuit
	upper   map[Lit]Lit
}

// Relax returns a relaxation that adds its nodes to c.
func (c *Circuit) Relax() *Relaxation { return &Relaxation{c, map[Lit]Lit{}} }

// Upper returns an over-approximation of l: a function that l implies.
func (r *Relaxation) Upper(l Lit) Lit {
	c := r.circuit
	if len(c.relaxable) == 0 || len(c.Children(l)) == 0 {
		return l
	}
	upper, known := r.upper[l]
	if known {
		return upper
	}
	unknown, marked := c.relaxable[l.Positive()]
	children := slices.Clone(c.Children(l))
	for i, child := range children {
		children[i] = True
		if !marked || child != unknown {
			children[i] = r.Upper(child ^ l&1)
		}
	}
	if l.Negated() {
		upper = c.Or(children...)
	} else {
		upper = c.And(children...)
	}
	r.upper[l] = upper
	return upper
}
