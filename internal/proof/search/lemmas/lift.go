package lemmas

import (
	"slices"

	"molly/eval/circuit"
	"molly/internal/base/meter"
)

// lifter finds the part of a counterexample's state that, with its inputs, forces a goal.
type lifter struct {
	solver  *solver
	latches int
	kept    map[int]literal // by circuit node: the patterns that need not be split into tuples
	costs   map[int]int     // by circuit node; 0 once it is justified
	done    map[int]bool

	cause  cube
	absent []uint16
}

// lift returns that part for the goal that a move enters a cube, which is empty for other goals.
func (s *solver) lift(goal []circuit.Lit, entered cube) cube {
	f := &lifter{
		solver: s, latches: len(s.gates.system.Latches),
		kept: map[int]literal{}, costs: map[int]int{}, done: map[int]bool{},
	}
	for _, l := range entered {
		if gate := s.gates.now(l); s.holds(gate) {
			f.kept[gate.Node()] = l
		}
	}
	for _, l := range goal {
		f.justify(l.Positive())
	}
	s.gates.work += 2 * meter.Work(len(f.costs)+len(f.done))
	return append(f.cause, s.gates.vocabulary.absence(f.absent)...)
}

func (f *lifter) justify(gate circuit.Lit) {
	node := gate.Node()
	if f.done[node] {
		return
	}
	f.done[node], f.costs[node] = true, 0
	holds, isLatch := f.solver.holds(gate), 1 <= node && node <= f.latches
	switch l, kept := f.kept[node]; {
	case kept:
		f.cause = append(f.cause, l)
	case isLatch && holds:
		f.cause = append(f.cause, f.solver.gates.vocabulary.exact[node-1])
	case isLatch:
		f.absent = append(f.absent, uint16(node-1))
	case holds:
		for _, child := range f.solver.circuit.Children(gate) {
			f.justify(child.Positive())
		}
	default:
		f.justify(f.cheapestReason(gate))
	}
}

// cheapestReason returns the false operand of a false gate that needs the fewest further tuples. For
// an input it returns True.
func (f *lifter) cheapestReason(gate circuit.Lit) circuit.Lit {
	best, least := circuit.True, maxCost+1
	for _, child := range f.solver.circuit.Children(gate) {
		if least > 0 && !f.solver.holds(child) && f.cost(child.Positive()) < least {
			best, least = child.Positive(), f.cost(child.Positive())
		}
	}
	return best
}

// An absent tuple costs less than a present one, because it excludes fewer states.
const (
	absentCost  = 2
	presentCost = 3
	maxCost     = 1 << 20
)

func (f *lifter) cost(gate circuit.Lit) int {
	node := gate.Node()
	cost, known := f.costs[node]
	if _, kept := f.kept[node]; known || kept {
		return cost
	}
	switch holds, isLatch := f.solver.holds(gate), 1 <= node && node <= f.latches; {
	case isLatch && holds:
		return presentCost
	case isLatch:
		return absentCost
	case holds:
		for _, child := range f.solver.circuit.Children(gate) {
			cost = min(cost+f.cost(child.Positive()), maxCost)
		}
	default:
		cost = f.cost(f.cheapestReason(gate))
	}
	f.costs[node] = cost
	return cost
}

// absence returns few literals that together state the absence of exactly some tuples.
func (v *vocabulary) absence(tuples []uint16) (c cube) {
	hits := make([]uint16, len(v.patterns))
	var subsets []int
	for _, tuple := range tuples {
		for p := range v.matching[tuple].All() {
			hits[p]++
			if int(hits[p]) == len(v.patterns[p].tuples) {
				subsets = append(subsets, p)
			}
		}
	}
	slices.SortStableFunc(subsets, func(a, b int) int { return int(hits[b]) - int(hits[a]) })
	covered := make([]bool, len(v.universe))
	for _, p := range subsets {
		if !slices.ContainsFunc(v.patterns[p].tuples, func(tuple uint16) bool { return !covered[tuple] }) {
			continue
		}
		c = append(c, literal(2*p+1))
		for _, tuple := range v.patterns[p].tuples {
			covered[tuple] = true
		}
	}
	v.work += 8 * meter.Work(len(tuples)+len(subsets))
	return c
}
