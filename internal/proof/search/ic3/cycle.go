package ic3

import (
	"slices"

	"molly/eval/circuit"
)

// Cycles reports whether a part of a state returns after every period steps without inputs, whatever
// the other latches hold, such that target holds at each return and stop never does. It thereby finds a
// short loop among unrelated timers whose common period is far too long to simulate.
//
// The state has a nonzero byte for each true latch. The method is ternary simulation: latches that do
// not return become unknown, until all that are still known return.
func (s *System) Cycles(state []byte, period int, target, stop circuit.Lit) bool {
	// A Literal is in a set if it is known to hold. An unknown latch has neither of its literals.
	start := make([]bool, 2*len(s.Latches))
	for i, value := range state {
		start[2*i], start[2*i+1] = value != 0, value == 0
	}
	known := make([]bool, 2*s.Circuit.Len())
	for changed := true; changed; {
		now := slices.Clone(start)
		for step := range period {
			s.evaluateTernary(now, known)
			if !known[stop.Not()] || !known[s.Enabled] || (step == 0 && !known[target]) {
				return false
			}
			for l := range now {
				now[l] = known[s.Next(Literal(l))]
			}
		}
		changed = false
		for l := range start {
			if start[l] && !now[l] {
				start[l], changed = false, true
			}
		}
	}
	return true
}

// evaluateTernary marks the circuit's literals that follow from those of the latches if all inputs are false.
func (s *System) evaluateTernary(latches, known []bool) {
	known[circuit.True] = true
	for _, in := range s.Inputs {
		known[in.Lit.Not()] = true
	}
	for l, holds := range latches {
		known[s.Now(Literal(l))] = holds
	}
	for node := 1; node < s.Circuit.Len(); node++ {
		gate := circuit.Lit(2 * node)
		if children := s.Circuit.Children(gate); len(children) > 0 {
			known[gate] = !slices.ContainsFunc(children, func(l circuit.Lit) bool { return !known[l] })
			known[gate.Not()] = slices.ContainsFunc(children, func(l circuit.Lit) bool { return known[l.Not()] })
		}
	}
}
