package explicit

import (
	"math/bits"
	"slices"
)

// successors returns the distinct successors of the selected state, concatenated in a buffer that it
// reuses. It stops if there are more than maxSuccessors.
func (s *Search) successors() []uint64 {
	e, width := s.round, len(s.next)
	s.conditions, s.masks, s.found = s.conditions[:0], s.masks[:0], s.found[:0]
	// next starts as the successor in which no condition holds.
	certain, undecided := e.decided()
	copy(s.next, certain)
	for i, word := range undecided {
		for ; word != 0; word &= word - 1 {
			latch := 64*i + bits.TrailingZeros64(word)
			f := e.value(e.outputs[latch])
			if f&1 == 0 {
				s.next.flip(latch)
			}
			if f <= never {
				continue
			}
			group := slices.Index(s.conditions, f|1)
			if group < 0 {
				group = len(s.conditions)
				s.conditions = append(s.conditions, f|1)
				s.masks = append(s.masks, make([]uint64, width)...)
			}
			state(s.masks[group*width:]).flip(latch)
		}
	}
	e.steps += len(s.latches) / 4
	tour := e.tour(e.value(e.outputs[len(s.latches)]), s.conditions)
	for _, move := range tour {
		if move == arrive {
			s.found = append(s.found, s.next...)
		} else {
			s.next.flipAll(s.masks[int(move)*width:])
		}
	}
	e.steps += len(tour) * (1 + width) / 4
	return s.found
}

func (s *Search) tooMany() bool { return len(s.found) > maxSuccessors*len(s.next) }
