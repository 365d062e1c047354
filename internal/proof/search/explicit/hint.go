package explicit

import (
	"context"

	"molly/internal/proof/search/ic3"
	"molly/internal/proof/trusted/sequential"
)

// Hint returns the states of a complete search for package proofcheck, which does not trust them. The search must
// not use symmetries.
func (s *Search) Hint(ctx context.Context) sequential.States {
	s.computeAges(ctx)
	loaded := -1
	successors := func(i int) (list []int) {
		if first := i - i%lanes; first != loaded {
			loaded = first
			s.round.load(min(lanes, s.states.count-first), func(lane int) state { return s.states.at(first + lane) })
		}
		s.round.choose(i % lanes)
		for _, index := range s.states.addAll(s.successors()) {
			list = append(list, int(index))
		}
		return list
	}
	return sequential.States{Count: s.states.count, Cube: s.cube, Successors: successors}
}

// cube returns the stored latches of a state, and the clock latches that its age leaves false.
func (s *Search) cube(index int) ic3.Cube {
	cube, stored := make(ic3.Cube, len(s.latches), len(s.Latches)), s.states.at(index)
	for i, latch := range s.latches {
		cube[i] = ic3.Literal(2 * latch)
		if !stored.has(i) {
			cube[i]++
		}
	}
	for latch := s.Clock; latch < len(s.Latches) && s.ages.tracked(); latch++ {
		if latch-s.Clock >= int(s.ages.of[index]) {
			cube = append(cube, ic3.Literal(2*latch+1))
		}
	}
	return cube
}
