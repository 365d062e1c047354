package sentset

import (
	"slices"

	"molly/circuit"
)

// AnyAfter returns the condition that the state has one of some tuples after a move, given that
// condition before the move.
func (s *System) AnyAfter(move *Move, tuples []uint16, before circuit.Lit) circuit.Lit {
	c := s.Circuit
	// If the move removes none of them, a solver need not find out which one was there before.
	terms := append(make([]circuit.Lit, 0, 16), before)
	for _, tuple := range tuples {
		latch, next := s.Latches[tuple].Lit, move.Next[tuple]
		if next == latch {
			continue
		}
		if keeps := next.Negated() && slices.Contains(c.Children(next), latch.Not()); !keeps {
			terms = terms[:0]
			for _, tuple := range tuples {
				terms = append(terms, move.Next[tuple])
			}
			break
		}
		for _, child := range c.Children(next) {
			if child != latch.Not() {
				terms = append(terms, child.Not())
			}
		}
	}
	return c.Or(terms...)
}

// Case is a conjunction that some moves share. Its last gate is that one of them is possible.
type Case struct {
	Goal  []circuit.Lit
	Moves []*Move
}

// Cases groups moves by a conjunction of gates, because most messages have the same effect on a few
// tuples. It omits the moves for which that conjunction is nil, or has the gate False.
func (s *System) Cases(moves []Move, goalOf func(move int) []circuit.Lit) (list []Case) {
	for i := range moves {
		goal := goalOf(i)
		if goal == nil || slices.Contains(goal, circuit.False) {
			continue
		}
		k := slices.IndexFunc(list, func(c Case) bool { return slices.Equal(c.Goal, goal) })
		switch {
		case k < 0:
			list = append(list, Case{slices.Clone(goal), []*Move{&moves[i]}})
		case list[k].Moves[0].Guard != circuit.True:
			list[k].Moves = append(list[k].Moves, &moves[i])
		}
	}
	for k, c := range list {
		var guards []circuit.Lit
		for _, move := range c.Moves {
			guards = append(guards, move.Guard)
		}
		list[k].Goal = append(c.Goal, s.Circuit.Or(guards...))
	}
	return list
}

// WholeMoves returns moves such that each round is a sequence of them.
func (s *System) WholeMoves() (list []Move) {
	if s.Joint {
		return []Move{s.Whole(Everyone)}
	}
	for node := range s.Allowed {
		list = append(list, s.Whole(node))
	}
	return list
}
