package limit

import (
	"context"

	"molly/eval/circuit"
)

// witness is an event that occurs in some round of the limit, if a part of the guess holds.
type witness struct {
	guess circuit.Lit
	event circuit.Lit // a gate of the system's round
	node  int         // whose move in that round must keep to the guess, or nobody
	// implied gives the latches and inputs whose values follow from the event. That only saves gates.
	implied func(leaf circuit.Lit) (value circuit.Lit, known bool)

	family   family
	required bool
}

// nobody is the node of a weaker witness, which needs far fewer gates.
const nobody = -2

func (s *Stuck) listWitnesses(window int) {
	add := func(f family, guess, event circuit.Lit, node int, implied func(circuit.Lit) (circuit.Lit, bool)) {
		s.witnesses = append(s.witnesses, witness{guess: guess, event: event, node: node, implied: implied, family: f})
	}
	nothing := func(circuit.Lit) (circuit.Lit, bool) { return circuit.False, false }
	for i := range s.messages {
		x := &s.messages[i]
		add(family{sendings, x.Relation}, x.live, x.Sends, nobody, nothing)
		switch {
		case x.Queue > 0:
			add(family{receipts, x.Relation}, x.live, x.Arrives, x.To, s.receiving(x))
		case window == 1:
			add(family{}, x.live, x.Arrives, x.To, s.receiving(x))
		default:
			continue // the window itself receives the messages that it sends
		}
		add(family{kind: lastResort}, x.live, x.Sends, x.From, nothing)
	}
	for _, t := range s.timers {
		add(family{}, t.always, t.Expires, t.Node, only(t.Expires, circuit.True))
		add(family{}, t.always.Not(), t.Armed.Not(), nobody, nothing)
		add(family{kind: lastResort}, t.always.Not(), t.Armed.Not(), t.Node, nothing)
	}
	for i, latch := range s.system.Latches {
		if !s.settled[i] {
			add(family{}, s.varies[i], s.changes[Change{i, true}], latch.Owner, only(latch.Lit, circuit.False))
			add(family{}, s.varies[i], s.changes[Change{i, false}], latch.Owner, only(latch.Lit, circuit.True))
		}
	}
}

func only(leaf, value circuit.Lit) func(circuit.Lit) (circuit.Lit, bool) {
	return func(other circuit.Lit) (circuit.Lit, bool) { return value, other == leaf }
}

// receiving returns the requests of a round in which a node handles a message, and thus no other one
// of the same queue.
func (s *Stuck) receiving(x *message) func(circuit.Lit) (circuit.Lit, bool) {
	return func(leaf circuit.Lit) (circuit.Lit, bool) {
		other := s.requests[leaf]
		if other == x {
			return circuit.True, true
		}
		sameQueue := other != nil && x.Queue > 0 && other.Queue == x.Queue && other.To == x.To
		return circuit.False, sameQueue
	}
}

// requireWitnesses adds a round for each of some witnesses. It ignores invalid and repeated indexes.
func (s *Stuck) requireWitnesses(ctx context.Context, indexes []int) error {
	for _, i := range indexes {
		if i < 0 || i >= len(s.witnesses) || s.witnesses[i].required {
			continue
		}
		w := &s.witnesses[i]
		w.required, s.Witnesses = true, append(s.Witnesses, i)
		err := s.grow(ctx, func() {
			r := s.anyRound(w.implied)
			s.requireRound(limitRound{r, w.guess, w.node})
			s.require(w.guess, r.of(w.event))
		})
		if err != nil {
			return err
		}
	}
	return nil
}
