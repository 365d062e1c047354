package lead

import "slices"

// schedule gives each move the earliest round that some difference constraints allow. Move 0 stands
// for the start of the run.
type schedule struct {
	rounds []int
	bounds [][]bound // by move
}

// bound requires a move to be at least some rounds after another. They can be negative.
type bound struct{ move, rounds int }

func (s *schedule) addMove() {
	s.rounds = append(s.rounds, 0)
	s.bounds = append(s.bounds, nil)
}

// require adds a bound to a move, unless it contradicts the earlier ones.
func (s *schedule) require(move int, b bound) bool {
	before := slices.Clone(s.rounds)
	for open := []bound{{b.move, s.rounds[move] + b.rounds}}; len(open) > 0; open = open[1:] {
		raised, round := open[0].move, open[0].rounds
		if round <= s.rounds[raised] {
			continue
		}
		if raised == move {
			s.rounds = before
			return false
		}
		s.rounds[raised] = round
		for _, next := range s.bounds[raised] {
			open = append(open, bound{next.move, round + next.rounds})
		}
	}
	s.bounds[move] = append(s.bounds[move], b)
	return true
}
