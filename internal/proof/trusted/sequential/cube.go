package sequential

import (
	"molly/eval/circuit"
)

// Literal is twice the index of a latch, plus one if it is negated.
type Literal int32

// Latch returns the index of the literal's latch.
func (l Literal) Latch() int { return int(l >> 1) }

// Negated reports whether the literal requires its latch to be false.
func (l Literal) Negated() bool { return l&1 == 1 }

// Cube is a sorted conjunction of literals. An invariant is a list of unreachable cubes.
type Cube []Literal

// Initial reports whether the cube contains the initial state.
func (c Cube) Initial() bool {
	for _, l := range c {
		if !l.Negated() {
			return false
		}
	}
	return true
}

// Now returns the gate of a literal in the current state.
func (s *System) Now(l Literal) circuit.Lit { return s.Latches[l>>1].Lit ^ circuit.Lit(l&1) }

// Next returns the gate of a literal in the next state.
func (s *System) Next(l Literal) circuit.Lit { return s.Latches[l>>1].Next ^ circuit.Lit(l&1) }

// Outside returns literals of which one holds unless the current state is in the cube.
func (s *System) Outside(c Cube) []circuit.Lit {
	clause := make([]circuit.Lit, len(c))
	for i, l := range c {
		clause[i] = s.Now(l).Not()
	}
	return clause
}

// Enters returns literals that all hold if the next state is in the cube.
func (s *System) Enters(c Cube) []circuit.Lit {
	all := append(make([]circuit.Lit, 0, len(c)+1), s.Enabled)
	for _, l := range c {
		all = append(all, s.Next(l))
	}
	return all
}

// States is an invariant in the form of a union of cubes, of which the first has the initial state.
type States struct {
	Count int
	Cube  func(i int) Cube
	// Successors names the cubes that contain the successors of a cube. It is only a hint.
	Successors func(i int) []int
}
