package provenance

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/facts"
)

// turnReasons returns the waiting messages and inputs that decide whether a message is handled. They
// are printed instead of the given derivations, which pass through many generated relations.
func (t *textWriter) turnReasons(goal *Node, ways []family) []family {
	return t.reasonsBehind(ways, datalog.Purpose.OrdersQueue, func(n *Node) bool {
		if t.purpose(n) != datalog.WaitingHelper {
			return n.Kind == Holds && t.purpose(n) == datalog.ChoiceHelper
		}
		isRival := !slices.Equal(n.Args, goal.Args)
		return n.Kind == Holds || !isRival || !t.wasHandled(n)
	})
}

// wasHandled reports whether a message is absent from a queue because its node has handled it earlier. Each
// round in between would only repeat that. A fault that keeps a later copy away is a reason of its own.
func (t *textWriter) wasHandled(absent *Node) bool {
	handled, faulty := false, false
	seen := map[NodeID]bool{}
	for work := slices.Clone(absent.Children); len(work) > 0; work = work[1:] {
		n := t.graph.Node(work[0])
		switch {
		case seen[work[0]]:
		case n.Kind == Missing && t.purpose(n) == datalog.DeferredHelper:
			handled = handled || t.waitsBelow(n)
		case n.Kind == Lost, n.Kind == OtherTime:
			faulty = faulty || len(n.Faults()) > 0
		case n.Kind != Holds:
			work = append(work, n.Children...)
		}
		seen[work[0]] = true
	}
	return handled && !faulty
}

// waitsBelow reports whether the message that does not wait for its turn is in the queue.
func (t *textWriter) waitsBelow(turn *Node) bool {
	isWaiting := func(n *Node) bool { return n.Kind == Holds && t.purpose(n) == datalog.WaitingHelper }
	return t.reasonsBehind([]family{turn.Children}, datalog.Purpose.OrdersQueue, isWaiting) != nil
}

// isStamp reports whether a premise of a firing is only the time of sending, which a FIFO queue adds to the rule.
func (t *textWriter) isStamp(firing, premise *Node) bool {
	p := t.graph.Program
	return firing.Kind == Fired && premise.Kind == Holds &&
		facts.ReadsOnlyAsStamp(p, p.Rule(firing.Rule), premise.Relation)
}
