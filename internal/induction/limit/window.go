package limit

import (
	"context"
	"errors"
	"slices"

	"molly/circuit"
	"molly/internal/base/meter"
	"molly/internal/induction/sentset"
)

// maxGates limits the circuit, and thus the memory of a solver.
const maxGates = 2_000_000

// gateWork is the work of copying a gate.
const gateWork = 4

// ErrTooLarge reports that the condition for a stuck state exceeds a size limit.
var ErrTooLarge = errors.New("the formula for a stuck state is too large")

// ages has the age of each timer with constant durations, by its input. Element k is the condition
// that the age is k. The last one is followed by After.
type ages map[circuit.Lit][]circuit.Lit

// requireWindow adds consecutive rounds of the limit, which begin in the state.
func (s *Stuck) requireWindow(ctx context.Context, rounds int) error {
	age := ages{}
	if rounds > 1 { // in a single round, an age says no more than a free input
		age = s.anyAges()
	}
	r := s.anyRound(func(leaf circuit.Lit) (circuit.Lit, bool) {
		if age[leaf] != nil {
			return age[leaf][s.expiries[leaf].After], true
		}
		return leaf, s.inputs[leaf] == nil
	})
	for range rounds {
		err := s.grow(ctx, func() {
			s.requireRound(limitRound{r, circuit.True, sentset.Everyone})
			age = s.older(age, r)
			r = s.successor(r, age)
		})
		if err != nil {
			return err
		}
	}
	if s.late == circuit.False {
		return nil
	}
	return s.grow(ctx, func() { s.requireLateViolation(r) })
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

// successor returns the round after another, given the ages in the new one.
func (s *Stuck) successor(previous *round, age ages) *round {
	return s.anyRound(func(leaf circuit.Lit) (circuit.Lit, bool) {
		x, isLatch := s.requests[leaf], s.inputs[leaf] == nil
		switch {
		case age[leaf] != nil:
			return age[leaf][s.expiries[leaf].After], true
		case x != nil && x.Queue == 0:
			return s.c.And(previous.of(x.Sends), x.delivered), true
		case isLatch && s.varies[latchOf(leaf)] != circuit.False:
			return previous.of(s.system.Latches[latchOf(leaf)].Next), true
		}
		return leaf, isLatch // a settled latch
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
