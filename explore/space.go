package explore

import (
	"fmt"
	"slices"

	"molly/node"
)

// Space is a bounded set of executions: a prefix followed by any interleaving of deliveries, timers
// and external events.
type Space struct {
	System *node.System
	// Prefix starts every execution. It defaults to the system's setup.
	Prefix []node.Action
	// Externals lists optional events, each of which occurs at most once, whenever it is enabled.
	// An action on a message or timer refers to it by ID.
	Externals []node.Action
	// Ordered makes the externals occur in list order.
	Ordered bool
	// Fires limits timer firings after the prefix. The last matching entry applies; a timer without
	// one is unlimited.
	Fires []Fires
	// Drops and Duplicates limit the messages that are dropped and duplicated after the prefix.
	// Only States and Fewest support them. Without FIFO links, drops matter only to liveness and to
	// checkers that read pending messages: to the nodes, a dropped message looks like a delayed
	// one.
	Drops, Duplicates int
	// Lockstep restricts the space to synchronous rounds: all nodes fire a timer, then all fire the
	// next, and a message arrives after the timers of the round in which it was sent. The only
	// external events allowed are commands.
	Lockstep bool
}

// Fires limits how often a node fires timers of a type. Each node and type is counted separately,
// so whether a timer is enabled depends only on its node's history.
type Fires struct {
	Node int    // negative for all nodes
	Type string // "" for all types
	Most int
}

// maxFirings returns the limit on a timer's firings, or -1 if there is none.
func (s *Space) maxFirings(it *node.Item) int {
	limit := -1
	for _, f := range s.Fires {
		if (f.Node < 0 || f.Node == it.To) && (f.Type == "" || f.Type == it.Type) {
			limit = f.Most
		}
	}
	return limit
}

// begin validates the space and returns a copy whose external events have the IDs that an
// execution would assign.
func (s *Space) begin() (*Space, error) {
	if err := s.checkLockstepApplies(); s.Lockstep && err != nil {
		return nil, err
	}
	c := *s
	if c.Prefix == nil {
		c.Prefix = s.System.Setup
	}
	times := map[node.ID]int{}
	for _, a := range c.Prefix {
		if a.Kind.External() && a.ID == 0 {
			times[a.Name(0)]++
		}
	}
	c.Externals = make([]node.Action, len(s.Externals))
	for i, a := range s.Externals {
		if a.Node < 0 || a.Node >= len(s.System.Nodes) || a.To < 0 || a.To >= len(s.System.Nodes) {
			return nil, fmt.Errorf("%v of node %d: there are %d nodes", a.Kind, a.Node, len(s.System.Nodes))
		}
		switch {
		case a.Kind == node.Deliver || a.Kind == node.Fire:
			return nil, fmt.Errorf("%v is not an external event", a.Kind)
		case a.Kind.External() && a.ID == 0:
			plain := a.Name(0)
			// Skip the IDs that the actions of a recorded prefix already use.
			for a.ID == 0 || slices.ContainsFunc(c.Prefix, func(p node.Action) bool { return p.ID == a.ID }) {
				a.ID = a.Name(times[plain])
				times[plain]++
			}
		}
		c.Externals[i] = a
	}
	return &c, nil
}

// causal reports whether the system's invariant checker ignores the order of independent steps.
func (s *Space) causal() bool {
	if s.System.Oracle == nil {
		return true // without a checker only panics are detected, and those depend on one node alone
	}
	o, ok := s.System.Oracle().(node.Causal)
	return ok && o.Causal(append(slices.Clone(s.Prefix), s.Externals...))
}
