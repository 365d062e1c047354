package hazard

import (
	"context"

	"molly/failure"
)

// Ties enumerates the solutions with the same inputs and failure.Measure as the best one, if any.
// It passes each to found, in no particular order, and excludes it.
//
// None of them contains another, so each is minimal by failure.Scenario.AtMost. Each costs one SAT
// call, whereas [Search.Best] needs dozens to order them.
//
// It stops at the first error from found or the context.
func (s *Search) Ties(ctx context.Context, found func(failure.Scenario) error) error {
	answer, some, err := s.Any(ctx)
	if !some || err != nil {
		return err
	}
	m := &minimizer{search: s, best: answer}
	if err := m.smallest(ctx); err != nil {
		return err
	}
	for some {
		s.Exclude(m.best)
		if err := found(m.best); err != nil {
			return err
		}
		if some, err = m.ask(ctx); err != nil {
			return err
		}
	}
	return nil
}
