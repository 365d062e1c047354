package guided

import (
	"context"

	"molly/failure"
	"molly/internal/random"
	"molly/internal/rounds"
)

// candidate is a finding that the engine has replayed. It has only the faults that had an effect.
type candidate struct {
	*Finding
	rounds int // until the violation, or until EFF if the run waits
	// length is the effort of reading the run: its rounds, its faults, and above all its inputs.
	length int
}

const (
	// An edit may postpone the violation by this many rounds.
	spareRounds = 6
	// polish gives up after this many failed edits for each unit of length.
	editsPerUnit = 40
	// An edit may make a run this much longer than the best, to get it out of a local minimum.
	detour = 2
)

// Shrink returns the shortest finding of the same kind that it can find before the context ends. It edits
// the run, and then searches again among the runs that are cheaper, which can reach the bug in another way.
// lasts reports whether a run that waits is stuck. The search must not be continued afterwards.
func (s *Search) Shrink(ctx context.Context, f Finding, lasts func(Finding) bool) Finding {
	best := s.replay(f, f.EOT, nil)
	if best == nil {
		return f
	}
	if !f.Waits {
		s.recovery = recovery{}
	}
	best = s.polish(ctx, best, lasts)
	s.archive = newArchive(s.abstraction.variables, s.random)
	for ctx.Err() == nil && len(best.Faults) > 0 {
		s.replay(*best.Finding, best.rounds, s.save)
		s.ceiling = best.length
		other := s.Next(ctx)
		if other == nil || other.Waits != f.Waits || (other.Waits && !lasts(*other)) {
			continue
		}
		if c := s.replay(*other, other.EOT, nil); c != nil {
			c = s.polish(ctx, c, lasts)
			if c.length < best.length {
				best = c
			}
		}
	}
	return *best.Finding
}

// polish applies random edits for as long as they shorten the run now and then.
func (s *Search) polish(ctx context.Context, best *candidate, lasts func(Finding) bool) *candidate {
	current := best
	for failed := 0; failed < editsPerUnit*best.length && len(best.Faults) > 0 && ctx.Err() == nil; failed++ {
		edited := *current.Finding
		for range oneOf(s.random, 1, 1, 2, 3) {
			edited = edit(s.random, edited)
		}
		c := s.replay(edited, current.rounds+spareRounds, nil)
		s.Runs++
		s.charge(ctx)
		if c == nil || c.length > best.length+detour {
			continue
		}
		current = c
		switch {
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

// replay returns nil unless the faults of a finding give a violation of its kind, for never within some
// rounds. visit, unless it is nil, is called after each round that precedes the violation.
func (s *Search) replay(f Finding, last int, visit func() bool) *candidate {
	state := &s.state
	state.Set(&s.start.state)
	if f.Waits {
		if s.options.OpenEFF {
			state.EFF = min(state.EFF, max(f.EFF, random.NeedsEFF(f.Faults), 1))
		}
		last = max(state.EFF, lastTime(f.Faults))
	}
	s.work += 8 * int64(len(f.Faults))
	script := rounds.NewScript(s.engine, failure.NewScenario(f.Faults...))
	for state.Time < min(last, s.engine.Spec.EOT) && !state.Unsafe {
		if s.engine.Advance(state, script) != nil || s.overdue() {
			return nil
		}
		// The script announces failures in advance, which a saved state must not inherit.
		announced := len(state.Failures) > 0 && state.Failures[len(state.Failures)-1].From > state.Time
		if visit != nil && !state.Unsafe && !announced && !f.Waits {
			visit()
		}
	}
	c := &candidate{rounds: state.Time, length: costOf(state)}
	if state.Unsafe {
		c.Finding = s.unsafe(nil)
	} else if f.Waits {
		c.Finding = s.awaitRecovery()
	}
	if c.Finding == nil || c.Waits != f.Waits {
		return nil
	}
	c.length += len(c.Faults) + state.Size/2
	if s.options.OpenEFF { // an outage or a pause can outlast the violation
		c.length += max(c.EFF-c.rounds, 0)
	}
	return c
}
