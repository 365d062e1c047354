package explore

import (
	"errors"
	"slices"

	"molly/node"
)

// In lockstep (synchronous rounds), a node's clock is the number of timers that it has fired. A
// message sent at clock t arrives when the receiver's clock is t or later, so the receiver's next
// timer takes its clock past t, as with Lamport clocks. The messages that one step sends to a node
// arrive together, between two of its timers, and messages to self arrive at once.
//
// These rules depend only on the receiver's history and on item IDs, so nodes need not wait for
// each other. Each execution is equivalent to one in which all nodes fire their first timer, then
// their second, and so on.

// checkLockstepApplies returns why the search cannot use synchronous rounds (lockstep), or nil.
func (s *Space) checkLockstepApplies() error {
	switch {
	case s.System.Commute == nil:
		return errors.New("lockstep requires nodes that process messages on a timer, as Dedalus nodes do")
	case s.Drops > 0 || s.Duplicates > 0:
		return errors.New("lockstep does not support dropped or duplicated messages")
	case slices.ContainsFunc(s.Externals, func(a node.Action) bool { return a.Kind != node.Command }):
		return errors.New("lockstep supports no external events except commands")
	}
	return nil
}

// inLockstep reports whether an enabled step is also enabled in lockstep, and adds the messages
// that arrive with it.
func (x *walk) inLockstep(s *step) bool {
	it := s.item
	if it.Timer {
		return true
	}
	if x.clock(it.To, len(x.world.Events())) < x.clock(it.From, it.Cause+1) {
		return false
	}
	own := false
	for _, m := range x.world.Pending() {
		switch {
		case m.Timer || m.Cause != it.Cause || m.To != it.To:
		case m == it:
			own = true
		case !own:
			return false // it arrives as part of an older message's batch
		default:
			s.batch = append(s.batch, m.ID)
		}
	}
	return true
}

// clock returns how many timers node i fired in the execution before the event at index events.
func (x *walk) clock(i, events int) int {
	n := 0
	for _, e := range x.world.Events()[:events] {
		if e.Kind == node.Fire && e.Node == i {
			n++
		}
	}
	return n
}

// deliverToSelf delivers a node's messages to itself, in lockstep only. It returns the last event,
// or nil.
func (x *walk) deliverToSelf(s *step) (last *node.Event, err error) {
	i := s.node
	for x.space.Lockstep && i >= 0 && x.world.Status(i) == node.Up {
		at := slices.IndexFunc(x.world.Pending(), func(m *node.Item) bool { return !m.Timer && m.From == i && m.To == i })
		if at < 0 {
			break
		}
		if last, err = x.act(s, node.Action{Kind: node.Deliver, Item: x.world.Pending()[at].ID}); err != nil {
			return nil, err
		}
	}
	return last, nil
}
