package ic3

import "molly/eval/circuit"

// lifter widens the state of a model to a cube: it keeps only the latches that justify the value
// of some gates under the model's inputs.
type lifter struct {
	solver *solver
	// By circuit node.
	cost   []float32 // one more than an estimate of the latches that justify it; 0 if not known
	needed []bool
}

func (f *lifter) lift(s *solver, roots []circuit.Lit) (c Cube) {
	f.solver = s
	clear(f.cost)
	clear(f.needed)
	for _, l := range s.Latches {
		f.cost[l.Lit.Node()] = 2
	}
	for _, l := range roots {
		f.justify(l)
	}
	for i, l := range s.Latches {
		if !f.needed[l.Lit.Node()] {
			continue
		}
		if s.holds(l.Lit) {
			c = append(c, Literal(2*i))
		} else {
			c = append(c, Literal(2*i+1))
		}
	}
	return c
}

func (f *lifter) justify(l circuit.Lit) {
	if f.needed[l.Node()] {
		return
	}
	f.needed[l.Node()] = true
	for _, child := range f.reasons(l) {
		f.justify(child)
	}
}

// reasons returns all children of a true gate, or the cheapest false child of a false gate.
func (f *lifter) reasons(l circuit.Lit) []circuit.Lit {
	children := f.solver.Circuit.Children(l)
	if len(children) == 0 || f.solver.holds(l.Positive()) {
		return children
	}
	best := -1
	for i, child := range children {
		if !f.solver.holds(child) && (best < 0 || f.estimate(child) < f.estimate(children[best])) {
			best = i
		}
	}
	return children[best : best+1]
}

func (f *lifter) estimate(l circuit.Lit) float32 {
	if f.needed[l.Node()] {
		return 0
	}
	if f.cost[l.Node()] == 0 {
		sum := float32(1)
		for _, child := range f.reasons(l) {
			sum += f.estimate(child)
		}
		f.cost[l.Node()] = sum
	}
	return f.cost[l.Node()] - 1
}
