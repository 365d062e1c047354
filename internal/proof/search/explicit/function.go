package explicit

import "math"

// function is a Boolean function of the inputs: twice the index of a node of a binary decision
// diagram, plus one if it is complemented. Equal functions have equal values.
type function uint32

const (
	always function = 0
	never  function = 1
)

// decision is a node of the diagram. Its low branch is never complemented.
type decision struct {
	variable  int32
	low, high function
}

// maxDecisions limits a diagram, which only ever needs the functions of one state.
const maxDecisions = 1 << 19

// diagram holds functions. Most states have the same few, so nearly all operations hit the cache.
type diagram struct {
	nodes     []decision
	unique    map[decision]function
	variables []function // spares the most frequent lookups in unique
	tours     tours
	cache     [1 << 16]struct{ f, g, both function }
	steps     int // the work done
}

func (d *diagram) reset() {
	d.nodes = append(d.nodes[:0], decision{variable: math.MaxInt32})
	d.unique = map[decision]function{}
	d.variables, d.tours = nil, tours{}
	clear(d.cache[:])
}

// full reports whether the diagram has overflowed. All results are then meaningless.
func (d *diagram) full() bool { return len(d.nodes) >= maxDecisions }

func (d *diagram) decide(variable int32, low, high function) function {
	if low == high {
		return low
	}
	sign := low & 1
	node := decision{variable, low ^ sign, high ^ sign}
	f, known := d.unique[node]
	if !known {
		f = function(2 * len(d.nodes))
		d.nodes = append(d.nodes, node)
		d.unique[node] = f
	}
	return f ^ sign
}

func (d *diagram) variable(index int) function {
	for len(d.variables) <= index {
		d.variables = append(d.variables, d.decide(int32(len(d.variables)), never, always))
	}
	return d.variables[index]
}

// branches returns f for both values of a variable that no variable of f precedes.
func (d *diagram) branches(f function, variable int32) (low, high function) {
	if node := d.nodes[f>>1]; node.variable == variable {
		return node.low ^ f&1, node.high ^ f&1
	}
	return f, f
}

func (d *diagram) and(f, g function) function {
	const missCost = 8
	f, g = min(f, g), max(f, g)
	d.steps++
	switch {
	case f == always, f == g:
		return g
	case f == never, f == g^1, d.full():
		return never
	}
	entry := &d.cache[(f*0x9E3779B1+g)*0x85EBCA6B>>16]
	if entry.f != f || entry.g != g {
		d.steps += missCost
		variable := min(d.nodes[f>>1].variable, d.nodes[g>>1].variable)
		f0, f1 := d.branches(f, variable)
		g0, g1 := d.branches(g, variable)
		both := d.decide(variable, d.and(f0, g0), d.and(f1, g1))
		entry.f, entry.g, entry.both = f, g, both
	}
	return entry.both
}

// satisfy returns the true variables of an assignment that satisfies f. It prefers false.
func (d *diagram) satisfy(f function) (variables []int32) {
	for f > never {
		variable := d.nodes[f>>1].variable
		low, high := d.branches(f, variable)
		f = low
		if low == never {
			f = high
			variables = append(variables, variable)
		}
	}
	return variables
}
