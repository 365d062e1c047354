package explicit

import (
	"math/bits"
	"slices"
)

// Permutation maps each latch before the clock to its image. It must map the successors of every
// reachable state to the successors of that state's image, and must preserve whether a target can hold.
type Permutation []int

// NoImage marks a latch whose image is not known. A search that stores it ignores the permutation.
const NoImage = -1

// symmetry is a permutation of the positions in a state.
type symmetry struct {
	images []int
	moved  state
}

// restrict returns the effect of a permutation on the stored latches, and whether it has one.
func (p Permutation) restrict(latches []int) (_ symmetry, usable bool) {
	y, taken := symmetry{moved: newState(len(latches))}, newState(len(latches))
	for i, latch := range latches {
		image, stored := slices.BinarySearch(latches, p[latch])
		if !stored || taken.has(image) {
			return y, false
		}
		taken.flip(image)
		y.images = append(y.images, image)
		if image != i {
			y.moved.flip(i)
			usable = true
		}
	}
	return y, usable
}

// apply writes the image of a state to another.
func (y *symmetry) apply(from, to state) (steps int) {
	for i, word := range from {
		to[i] = word &^ y.moved[i]
	}
	for i, word := range from {
		for word &= y.moved[i]; word != 0; word &= word - 1 {
			to.flip(y.images[64*i+bits.TrailingZeros64(word)])
			steps++
		}
	}
	return 1 + steps/4
}

// Symmetric reports whether the search omits states that are symmetric to others.
func (s *Search) Symmetric() bool { return s.symmetries != nil }

// reduce applies symmetries to a state for as long as one makes it smaller, and applies the same ones to
// the other states. With transpositions, that sorts the nodes by their states. A class can keep several
// representatives, which costs time but changes no result.
func (s *Search) reduce(x state, others ...state) {
	for i, failed := 0, 0; failed < len(s.symmetries); i = (i + 1) % len(s.symmetries) {
		y := &s.symmetries[i]
		s.round.steps += y.apply(x, s.image)
		if slices.Compare(s.image, x) >= 0 {
			failed++
			continue
		}
		failed = 0
		copy(x, s.image)
		for _, other := range others {
			y.apply(other, s.image)
			copy(other, s.image)
		}
	}
}
