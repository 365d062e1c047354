package guided

import "context"

// A run that violates one version of a spec often violates a similar one, as it is or after a few edits.

// Try follows a run of another version of the spec by its intent. It returns a violation of a never invariant, or nil.
func (s *Search) Try(ctx context.Context, run Finding) *Finding {
	defer s.charge(ctx)
	if c := s.replay(run, run.EOT+spareRounds, leeway{}, nil); c != nil {
		return c.Finding
	}
	return nil
}

// uneditedOdds is the number of replays of which one saves its states, so that later runs can continue from them.
const uneditedOdds = 8

// Vary edits some runs at random until one violates a never invariant. It returns nil if the context ends first.
func (s *Search) Vary(ctx context.Context, runs []Finding) *Finding {
	for i := 0; ctx.Err() == nil && len(runs) > 0; i++ {
		run := oneOf(s.random, runs...)
		if i%uneditedOdds == 0 {
			s.Visit(ctx, run)
			continue
		}
		for range oneOf(s.random, 1, 1, 2, 3) {
			run = edit(s.random, run)
		}
		c := s.replay(run, run.EOT+spareRounds, drawLeeway(s.random), nil)
		s.charge(ctx)
		if c != nil {
			return c.Finding
		}
	}
	return nil
}
