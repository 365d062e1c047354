package hazard

import (
	"context"

	"molly/failure"
	"molly/hazard/solver"
)

// CountFewest counts the solutions with the minimum number of faults, over all inputs, and blocks
// each one. more reports that the count exceeds limit. It fails only with the context's error.
func (s *Search) CountFewest(ctx context.Context, limit int) (n int, more bool, err error) {
	s.clauses.EachInput()
	answer, found, err := s.Any(ctx)
	if !found || err != nil {
		return 0, false, err
	}
	m := &minimizer{search: s, best: answer}
	if err := m.fewest(ctx); err != nil {
		return 0, false, err
	}
	for found {
		if n == limit {
			return n, true, nil
		}
		n++
		// All solutions have equally many faults, so any other lacks one of these faults or inputs,
		// or has an additional input.
		var clause []solver.Literal
		for _, v := range s.clauses.Variables() {
			switch has := m.best.Has(v.Fault); {
			case has:
				clause = append(clause, -v.Happens)
			case v.Kind == failure.Input:
				clause = append(clause, v.Happens)
			}
		}
		s.clauses.Add(clause...)
		if found, err = m.ask(ctx); err != nil {
			return n, false, err
		}
	}
	return n, false, nil
}
