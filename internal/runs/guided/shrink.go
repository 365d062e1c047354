package guided

import (
	"cmp"
	"context"
	"slices"

	"molly/failure"
	"molly/internal/base/meter"
)

const (
	// An edit may postpone the violation by this many rounds.
	spareRounds = 6
	// polish gives up after this many failed edits for each unit of length.
	editsPerUnit = 12
	// It also gives up after this work, because a long run may have a much shorter alternative.
	polishWork = meter.Second / 4
	// passWork is the most that one pass of Shrink takes.
	passWork = 2 * polishWork
	// Edits may make a run longer than the best by this part, to get it out of a local minimum.
	detourPart = 4
)

// Shrink returns the shortest finding of the same kind that it can find. It edits the run, and then searches
// again among the runs that are shorter, which can reach the bug in another way. It repeats that pass until it no
// longer helps, or the context ends.
//
// lasts reports whether a run that waits is stuck. The search must not be continued afterwards.
func (s *Search) Shrink(ctx context.Context, f Finding, lasts func(Finding) bool) Finding {
	best := s.replay(f, f.EOT, leeway{}, nil)
	if best == nil {
		return f
	}
	if !f.Waits {
		s.recovery = recovery{}
	}
	s.untargeted = true // their long faults rarely give a shorter run
	s.branches = false
	s.options.Pairs = true // their levels favor runs with few inputs
	s.clearArchive()
	var fruitless meter.Work
	ctx = meter.Counting(ctx, &fruitless)
	for next := best; ctx.Err() == nil && len(best.Faults) > 0; {
		var work meter.Work
		next = s.polish(meter.Counting(ctx, &work), next, lasts)
		shorter := next.length < best.length
		if next.length <= best.length {
			best = next
		}
		if shorter && s.Shortened != nil {
			s.Shortened(*best.Finding)
		}
		if shorter {
			fruitless = 0
		} else if fruitless >= max(passWork, s.FruitlessWork) {
			break
		}
		next = cmp.Or(s.alternative(ctx, best, work, lasts), best)
	}
	return *best.Finding
}

// alternative searches for another run with clearly fewer rounds than the best. It returns nil if it finds
// none within some work.
func (s *Search) alternative(ctx context.Context, best *candidate, work meter.Work, lasts func(Finding) bool) *candidate {
	if ctx.Err() != nil || len(best.Faults) == 0 {
		return nil
	}
	ctx, cancel := meter.WithLimit(ctx, work)
	defer cancel()
	s.adversary.tactics = shrinkTactics
	if horizon := best.rounds * 5 / 6; horizon != s.horizon {
		s.horizon = horizon
		s.replay(*best.Finding, horizon, leeway{}, s.save)
	}
	other := s.Next(ctx)
	if other == nil || other.Waits != best.Waits || (other.Waits && !lasts(*other)) {
		return nil
	}
	return s.replay(*other, other.EOT, leeway{}, nil)
}

// polish applies random edits for as long as they shorten the run now and then.
func (s *Search) polish(ctx context.Context, best *candidate, lasts func(Finding) bool) *candidate {
	ctx, cancel := meter.WithLimit(ctx, polishWork)
	defer cancel()
	best = s.withoutCrashes(ctx, best)
	current := best
	for failed := 0; failed < editsPerUnit*best.length && len(best.Faults) > 0 && ctx.Err() == nil; failed++ {
		edited := *current.Finding
		for range oneOf(s.random, 1, 1, 2, 3) {
			edited = edit(s.random, edited)
		}
		c := s.replay(edited, current.rounds+spareRounds, drawLeeway(s.random), nil)
		promising := c != nil && (c.cost < current.cost || c.rounds < current.rounds)
		if promising && c.length > best.length {
			c = s.prune(ctx, c) // the leeway can have added needless faults
		}
		s.Runs++
		s.charge(ctx)
		if c == nil || c.length > best.length+best.length/detourPart {
			continue
		}
		current = c
		switch {
		case c.length == best.length && !c.Waits:
			best = c // the next call continues the walk from here
		case c.length >= best.length:
		case c.Waits && !lasts(*c.Finding):
			current = best
		default:
			best = c
			failed = 0
		}
	}
	return best
}

// prune tries once to delete each fault and input, from the last.
func (s *Search) prune(ctx context.Context, best *candidate) *candidate {
	for i := len(best.Faults) - 1; i >= 0 && ctx.Err() == nil; i = min(i, len(best.Faults)) - 1 {
		fewer := *best.Finding
		fewer.Faults = slices.Concat(best.Faults[:i], best.Faults[i+1:])
		if c := s.replay(fewer, best.rounds, leeway{}, nil); c != nil && c.length < best.length {
			best = c
		}
		s.Runs++
		s.charge(ctx)
	}
	return best
}

// withoutCrashes replaces the crashes of a run by losses, if it needs a crashed node.
func (s *Search) withoutCrashes(ctx context.Context, c *candidate) *candidate {
	if !c.needsCrashedNode {
		return c
	}
	return cmp.Or(s.muted(ctx, *c.Finding, c.rounds), c)
}

// WithLossesForCrashes returns a violation in which the messages of the crashed nodes of a finding are only lost, or nil.
func (s *Search) WithLossesForCrashes(ctx context.Context, f Finding) *Finding {
	if c := s.muted(ctx, f, f.EOT); c != nil {
		return c.Finding
	}
	return nil
}

func (s *Search) muted(ctx context.Context, f Finding, rounds int) *candidate {
	crashes := f.Faults.Of(failure.Crash)
	f.Faults = slices.DeleteFunc(slices.Clone(f.Faults), func(g failure.Fault) bool { return g.Kind == failure.Crash })
	if c := s.replay(f, rounds, leeway{muted: crashes}, nil); c != nil {
		return s.prune(ctx, c)
	}
	return nil
}
