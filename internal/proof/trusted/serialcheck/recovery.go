package serialcheck

import (
	"context"
	"errors"
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/proof/trusted/serial"
)

// This file checks a recovery time, as recovery.go in package serial defines it. It follows all runs at once, one
// round at a time.

// ErrSlow reports that a system does not prove a recovery time.
var ErrSlow = errors.New("a sequence of rounds violates pre and post or a transient relation after the recovery time")

// frontier has the states that some number of rounds from EFF on can lead to. For each, it has the transient tuples
// that can have held in all of those rounds, numbered like messages.
type frontier map[int]set

// CheckRecovery is [Check] for a system that counts rounds, and must recover within some rounds after EFF.
func CheckRecovery(ctx context.Context, s *serial.System, rounds int) error {
	c := explore(ctx, s)
	now := frontier{}
	for state := range c.states.items {
		now[state] = nil
	}
	for round := 0; c.err == nil; round++ {
		next, violated := c.advance(now, round == 0)
		// Each round can only shrink the frontier, so no later one has a violation either.
		if !violated {
			break
		}
		stable := round > 0 && maps.EqualFunc(now, next, maps.Equal)
		if round == rounds || stable {
			c.fail(ErrSlow)
		}
		now = next
	}
	return c.err
}

// advance returns the frontier after another round, and whether a run that ends with that round can be violated.
func (c *checker) advance(now frontier, first bool) (next frontier, violated bool) {
	next = frontier{}
	for _, number := range slices.Sorted(maps.Keys(now)) {
		s := c.state(number)
		c.eachCalmRound(s, nil, first, func(moves []move) {
			waits, unmet := c.pendingIn(moves)
			to := c.afterRound(s, moves)
			if next[to] == nil {
				next[to] = set{}
			}
			for _, f := range waits {
				if tuple := c.message(f); first || now[number].has(tuple) {
					next[to].add(tuple)
					violated = true
				}
			}
			violated = violated || unmet
		})
	}
	return next, violated
}

// eachCalmRound extends the moves of some nodes by a step of each further node, in every way.
func (c *checker) eachCalmRound(s state, moves []move, first bool, yield func([]move)) {
	if !c.spend(1) {
		return
	}
	if len(moves) == len(s.nodes) {
		yield(moves)
		return
	}
	for _, m := range c.movesOf(s.nodes[len(moves)]) {
		if m.input == pausing || m.input == down || m.faults != nil {
			continue
		}
		ignored := func(l letter) bool {
			rival := func(message int) bool { return c.queueOf(letter{message: message}) == c.queueOf(l) }
			waits := c.queueOf(l) != 0 && slices.ContainsFunc(c.inputs[m.input], rival)
			held := first && c.MayBeHeld(l.sender)
			return !waits && !held
		}
		if !slices.ContainsFunc(c.nodes.items[m.after].inbox, ignored) {
			c.eachCalmRound(s, append(moves, m), first, yield)
		}
	}
}

// pendingIn returns the transient tuples of a round, and whether it violates pre and post.
func (c *checker) pendingIn(moves []move) (waits []datalog.Fact, unmet bool) {
	var views []int
	for _, m := range moves {
		waits = append(waits, c.union(m.waits)...)
		unmet = unmet || m.unmet
		views = append(views, m.view)
	}
	if c.Observer == nil {
		return waits, unmet
	}
	seen := c.observe(views, 0)
	return append(waits, seen.waits...), unmet || seen.unmetPost
}

// afterRound returns the number of the state after a move of each node.
func (c *checker) afterRound(s state, moves []move) int {
	s.nodes = nil
	for _, m := range moves {
		s.nodes = append(s.nodes, m.after)
	}
	for _, m := range moves {
		for to, batch := range m.sends {
			s.nodes[to] = c.post(s.nodes[to], batch)
		}
	}
	return c.add(s)
}
