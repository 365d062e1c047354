package explicit

import (
	"slices"

	"molly/internal/proof/search/ic3"
)

// trace returns the inputs that lead from the initial state through a path, which is given backward.
func (s *Search) trace(path []int) (trace ic3.Trace) {
	for last := path[len(path)-1]; last != 0; {
		last = int(s.parents[last])
		path = append(path, last)
	}
	slices.Reverse(path)
	e, run := s.round, s.unfold(path)
	for i, next := range run[1:] {
		e.chooseOnly(run[i])
		inputs := e.value(e.outputs[len(s.latches)])
		for latch, output := range e.outputs[:len(s.latches)] {
			if !next.has(latch) {
				output = output.Not()
			}
			inputs = e.and(inputs, e.value(output))
		}
		trace = append(trace, e.step(inputs))
	}
	return trace
}

// unfold turns a path of representatives into a run that ends in the same state. Whenever a successor is
// renamed, so are the states before it.
func (s *Search) unfold(path []int) []state {
	run := []state{newState(len(s.latches))}
	for i, to := range path[1:] {
		s.round.chooseOnly(run[i])
		for next := range slices.Chunk(s.successors(), len(s.next)) {
			reduced := slices.Clone(next)
			s.reduce(reduced)
			if slices.Equal(reduced, s.states.at(to)) {
				s.reduce(next, run...)
				run = append(run, reduced)
				break
			}
		}
	}
	return run
}
