package limit

import (
	"context"
	"slices"

	"molly/eval/circuit"
	"molly/internal/base/meter"
	"molly/internal/proof/trusted/sentset"
	"molly/internal/spec/obstacle"
)

// maxGates limits the circuit, and thus the memory of a solver.
const maxGates = 2_000_000

// gateWork is the work of copying a gate.
const gateWork = 4

// ErrTooLarge reports that the condition for a stuck state exceeds a size limit.
var ErrTooLarge = obstacle.LargeWindow.New()

// ages has the age of each timer with constant durations, by its input. Element k is the condition
// that the age is k. The last one is followed by After.
type ages map[circuit.Lit][]circuit.Lit

// timing is the state of a window that the abstract system lacks.
type timing struct {
	ages    ages
	waiting backlog
}

// requireWindow adds consecutive rounds of the limit, which begin in the state.
func (s *Stuck) requireWindow(ctx context.Context, rounds int) error {
	var now timing
	if rounds > 1 { // in a single round, it would say no more than free inputs
		now = timing{s.anyAges(), s.anyBacklog()}
	}
	r := s.windowRound(nil, now)
	for range rounds {
		err := s.grow(ctx, func() {
			s.requireRound(limitRound{r, circuit.True, sentset.Everyone})
			s.require(circuit.True, s.serves(r, now.waiting))
			now = timing{s.older(now.ages, r), s.nextBacklog(now.waiting, r)}
			r = s.windowRound(r, now)
		})
		if err != nil {
			return err
		}
	}
	if s.late == circuit.False {
		return nil
	}
	return s.grow(ctx, func() {
		s.require(circuit.True, s.serves(r, now.waiting))
		s.requireLateViolation(r)
	})
}

// grow charges for the gates that a function adds.
func (s *Stuck) grow(ctx context.Context, add func()) error {
	before := s.c.Len()
	add()
	meter.Charge(ctx, gateWork*meter.Work(s.c.Len()-before+len(s.settled)))
	if s.c.Len() > maxGates {
		return ErrTooLarge
	}
	return context.Cause(ctx)
}

// windowRound returns the round after another one or, if that is nil, the round that begins in the state.
func (s *Stuck) windowRound(previous *round, now timing) *round {
	return s.anyRound(func(leaf circuit.Lit) (circuit.Lit, bool) {
		x, isLatch := s.requests[leaf], s.inputs[leaf] == nil
		waits, exactQueue := now.waiting[x]
		switch {
		case now.ages[leaf] != nil:
			return now.ages[leaf][s.expiries[leaf].After], true
		case exactQueue:
			return s.c.And(waits, newVariable(s.c)), true
		case previous == nil:
		case x != nil && x.Queue == 0:
			return s.c.And(previous.of(x.Sends), x.delivered), true
		case isLatch && !s.settled[latchOf(leaf)]:
			return previous.of(s.system.Latches[latchOf(leaf)].Next), true
		}
		return leaf, isLatch
	})
}

// requireLateViolation adds that a round has pre without post, or departs from the guess.
func (s *Stuck) requireLateViolation(r *round) {
	var possible, keeps []circuit.Lit
	for node := range s.allowed {
		possible, keeps = append(possible, s.possible(r, node)), append(keeps, s.keeps(r, node))
	}
	departs := s.c.And(s.c.And(possible...), s.c.And(keeps...).Not())
	s.require(s.late, s.c.Or(r.of(s.unmet), departs))
}

// anyAges gives each timer exactly one age.
func (s *Stuck) anyAges() ages {
	all := ages{}
	for _, t := range s.timers {
		if t.Every == 0 {
			continue
		}
		var age []circuit.Lit
		older := circuit.True // than all ages so far
		for k := range t.After + t.Every - 1 {
			is := newVariable(s.c)
			if k < t.After {
				is = s.c.And(is, t.always.Not())
			}
			age, older = append(age, s.c.And(older, is)), s.c.And(older, is.Not())
		}
		all[t.Expires] = append(age, older)
	}
	return all
}

// older returns the ages after a round.
func (s *Stuck) older(before ages, r *round) ages {
	all := ages{}
	for _, t := range s.timers {
		age := before[t.Expires]
		if age == nil {
			continue
		}
		armed, next := r.of(t.Armed), slices.Repeat([]circuit.Lit{circuit.False}, len(age))
		next[0] = armed.Not()
		for k, is := range age {
			following := k + 1
			if following == len(age) {
				following = t.After
			}
			next[following] = s.c.Or(next[following], s.c.And(armed, is))
		}
		all[t.Expires] = next
	}
	return all
}
