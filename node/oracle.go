package node

import "slices"

// Visibility describes how the position of an event in an execution affects an invariant checker.
// The values are flags.
type Visibility uint8

const (
	// Invisible means that only the state that the event leads to matters.
	Invisible Visibility = 0
	// Ordered means that the checker remembers the event, so its order relative to other Ordered
	// events matters. Every event that changes something the checker remembers must be Ordered.
	Ordered Visibility = 1
	// Checked means that the verdict on the event depends on both the event and the state of other
	// nodes. A search tries the event in every state in which it is enabled.
	Checked Visibility = 2
)

// Reducible is an invariant checker that permits partial-order reduction. If a checker is neither
// Reducible nor [Causal], every event is Ordered and a search tries all interleavings.
type Reducible interface {
	Oracle
	// Visibility is called after Check. The result must depend only on the event, on the earlier
	// steps of its node, and on the external events that the search may inject.
	Visibility(e *Event, externals []Action) Visibility
}

// StateInvariant is embedded in a checker whose verdict depends only on the current state: the
// states and statuses of the nodes and the set of pending messages and timers.
type StateInvariant struct{}

// Visibility implements Reducible.
func (StateInvariant) Visibility(*Event, []Action) Visibility { return Invisible }

// AddOracle adds an invariant checker to those that the system already has.
func (s *System) AddOracle(create func() Oracle) {
	previous := s.Oracle
	if previous == nil {
		s.Oracle = create
		return
	}
	s.Oracle = func() Oracle { return slices.Concat(flatten(previous()), flatten(create())) }
}

// oracles combines checkers. Optional interfaces, such as Forkable, are tested on each member.
type oracles []Oracle

func flatten(o Oracle) oracles {
	if list, ok := o.(oracles); ok || o == nil {
		return list
	}
	return oracles{o}
}

// Check shows the event to every checker, because they may keep state, and returns the first
// violation.
func (list oracles) Check(w *World, e *Event) (first *Violation) {
	for _, o := range list {
		if v := o.Check(w, e); first == nil {
			first = v
		}
	}
	return first
}

// Causal implements Causal.
func (list oracles) Causal(externals []Action) bool {
	return !slices.ContainsFunc(list, func(o Oracle) bool { return !isCausal(o, externals) })
}

func isCausal(o Oracle, externals []Action) bool {
	c, ok := o.(Causal)
	return ok && c.Causal(externals)
}

// Visibility returns the visibility of the latest event to all properties of the system.
func (w *World) Visibility(e *Event, externals []Action) (v Visibility) {
	if len(e.Ops) > 0 {
		v = Ordered // linearizability depends on real-time order
	}
	for _, o := range w.oracles {
		if isCausal(o, externals) {
			continue
		}
		if r, ok := o.(Reducible); ok {
			v |= r.Visibility(e, externals)
		} else {
			v |= Ordered
		}
	}
	return v
}
