package sample

import (
	"iter"
	"math"
	"math/bits"
	"slices"
)

// State lists the tuples of a state by their indexes in the universe, in increasing order.
type State []uint16

// Sample is a reachable state, with a run that leads to it.
type Sample struct {
	State State

	parent   *Sample  // nil for the initial state
	renaming int      // applies to the run of parent
	flips    []uint16 // the tuples that change in each further step, and then endOfStep
}

const endOfStep = math.MaxUint16

// Successor returns the sample for a state that follows in one step.
func (s *Sample) Successor(next State) *Sample {
	// A tuple of both states flips twice.
	return &Sample{State: next, parent: s, flips: slices.Concat(s.State, next, State{endOfStep})}
}

// Within reports whether the state has only tuples below some index.
func (s State) Within(tuples int) bool { return len(s) == 0 || int(s[len(s)-1]) < tuples }

// Path returns the states of a sample's run, from the initial one on. In each step, some nodes move.
func (y *Symmetry) Path(s *Sample) []State {
	if s.parent == nil {
		return []State{nil}
	}
	path := y.Path(s.parent)
	for i := 0; s.renaming != 0 && i < len(path); i++ {
		path[i] = y.rename(path[i], s.renaming)
	}
	state := NewBits(len(y.model.Universe))
	for _, tuple := range slices.Concat([]uint16(path[len(path)-1]), s.flips) {
		if tuple == endOfStep {
			path = append(path, state.state())
		} else {
			state.flip(int(tuple))
		}
	}
	return path
}

// Bits is a set of small numbers.
type Bits []uint64

// NewBits returns an empty set for the numbers below n.
func NewBits(n int) Bits { return make(Bits, (n+63)/64) }

// Has reports whether the set has a number.
func (b Bits) Has(i int) bool { return b[i>>6]>>(i&63)&1 == 1 }

// Add adds a number.
func (b Bits) Add(i int) { b[i>>6] |= 1 << (i & 63) }

func (b Bits) flip(i int) { b[i>>6] ^= 1 << (i & 63) }

// All lists the numbers in increasing order.
func (b Bits) All() iter.Seq[int] {
	return func(yield func(int) bool) {
		for i, word := range b {
			for ; word != 0; word &= word - 1 {
				if !yield(64*i + bits.TrailingZeros64(word)) {
					return
				}
			}
		}
	}
}

func (b Bits) state() State {
	size := 0
	for _, word := range b {
		size += bits.OnesCount64(word)
	}
	state := make(State, 0, size)
	for tuple := range b.All() {
		state = append(state, uint16(tuple))
	}
	return state
}
