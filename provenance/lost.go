package provenance

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/numeral"
)

// LostSupport is a lost or late message, with the tuple that it would have delivered. It may stand
// for the same loss at several times.
type LostSupport struct {
	Tuple string // the tuple that the first message would have delivered
	// Others lists the distinct other tuples that the later messages would have delivered.
	Others []string
	// Relation, From and To identify the message.
	Relation string
	From, To string
	Sent     []int           // the send times, sorted and not empty
	Faults   []failure.Fault // the cause: a crash, an outage, a delay, or one omission per time
	// Arrives is the arrival time of a late message, which has one send time; otherwise 0.
	Arrives int
	at      int // when the tuple would have arrived
	// Next is a message that was not sent because it needed the lost tuple, if the path to the goal
	// has one. It may lack other premises too. It is nil if Sent has several times.
	Next *UnsentMessage
}

// UnsentMessage is a message that a node did not send.
type UnsentMessage struct {
	Relation string
	From, To string
	Time     int
}

// String describes the loss in a sentence.
func (l LostSupport) String() string {
	if len(l.Sent) > 1 {
		return fmt.Sprintf("the messages %s from %s to %s, sent at %s, were lost to %s: %s",
			l.Relation, l.From, l.To, numeral.Ranges(l.Sent), describeFaults(l.Faults), l.wouldDeliver())
	}
	text := fmt.Sprintf("the message %s from %s to %s, sent at %d, was lost to %s: it would have delivered %s at %d",
		l.Relation, l.From, l.To, l.Sent[0], describeFaults(l.Faults), l.Tuple, l.at)
	if l.Arrives > 0 {
		held := ""
		if f := l.Faults[0]; f.Time != l.Sent[0] {
			held = fmt.Sprintf(", queued behind a message sent at %d", f.Time)
		}
		text = fmt.Sprintf("the message %s from %s to %s, sent at %d, arrives at %d%s, too late for %s",
			l.Relation, l.From, l.To, l.Sent[0], l.Arrives, held, l.Tuple)
	}
	if n := l.Next; n != nil {
		text += fmt.Sprintf(", needed for %s, which %s did not send to %s at %d", n.Relation, n.From, n.To, n.Time)
	}
	return text
}

// wouldDeliver describes the tuples that several messages would have delivered.
func (l LostSupport) wouldDeliver() string {
	const listed = 3
	tuples := append([]string{l.Tuple}, l.Others...)
	switch n := len(tuples); {
	case n == 1:
		return "each would have delivered " + l.Tuple
	case n <= listed:
		return "they would have delivered " + numeral.And(tuples)
	default:
		return fmt.Sprintf("they would have delivered %s and %d more", strings.Join(tuples[:listed], ", "), n-listed)
	}
}

// LostSupports lists the lost messages below root by send time, at most limit of them (0 means no
// limit), and preferably one per fault. It also returns the number of omitted messages and the
// faults that affect only omitted messages.
//
// In the result of [Graph.Reason], each of these messages was needed. In a full graph, any of them
// might have helped.
func (g *Graph) LostSupports(root NodeID, limit int) (list []LostSupport, more int, unnamed []failure.Fault) {
	w := &lossWalk{graph: g}
	w.walk(root)
	return choose(w.merged(), limit)
}

// choose selects at most limit lost messages, preferring those whose faults are not yet listed.
func choose(all []LostSupport, limit int) (list []LostSupport, more int, unnamed []failure.Fault) {
	if limit <= 0 || len(all) <= limit {
		return all, 0, nil
	}
	named := map[failure.Fault]bool{}
	chosen := make([]bool, len(all))
	left := limit
	take := func(i int) {
		chosen[i] = true
		left--
		for _, f := range all[i].Faults {
			named[f] = true
		}
	}
	for i, l := range all {
		if left > 0 && slices.ContainsFunc(l.Faults, func(f failure.Fault) bool { return !named[f] }) {
			take(i)
		}
	}
	for i := range all {
		if left > 0 && !chosen[i] {
			take(i)
		}
	}
	for i, l := range all {
		if chosen[i] {
			list = append(list, l)
			continue
		}
		for _, f := range l.Faults {
			if !named[f] {
				named[f] = true
				unnamed = append(unnamed, f)
			}
		}
	}
	slices.SortFunc(unnamed, failure.Fault.Compare)
	return list, len(all) - limit, unnamed
}

// same reports whether two late messages are identical and were needed for the same tuple.
func (l LostSupport) same(other LostSupport) bool {
	return l.Arrives == other.Arrives && l.Sent[0] == other.Sent[0] && l.Relation == other.Relation &&
		l.From == other.From && l.To == other.To && l.Tuple == other.Tuple
}

// maxLosses limits the lost messages that are listed for one goal.
const maxLosses = 4

// BecauseLost describes in a few lines the lost messages that affect a goal.
func (g *Graph) BecauseLost(goal NodeID) string {
	lost, more, others := g.LostSupports(goal, maxLosses)
	var b strings.Builder
	for _, l := range lost {
		fmt.Fprintln(&b, l)
	}
	if more > 0 {
		b.WriteString("and " + numeral.Count(more, "more lost message"))
		if len(others) > 0 {
			b.WriteString(", by " + failure.Names(others))
		}
		b.WriteString("\n")
	}
	return b.String()
}

// lossWalk searches the goals breadth-first for lost messages.
type lossWalk struct {
	graph *Graph
	seen  map[NodeID]bool
	queue []NodeID
	next  map[NodeID]*UnsentMessage // by goal: the unsent message that needs it, if any
	found []LostSupport
	goals []NodeID // parallel to found: the goal that each message would have supported
}

func (w *lossWalk) walk(root NodeID) {
	w.seen, w.queue, w.next = map[NodeID]bool{}, nil, map[NodeID]*UnsentMessage{}
	w.visit(root, nil)
	for i := 0; i < len(w.queue); i++ {
		for _, c := range w.graph.Node(w.queue[i]).Children {
			w.derivation(w.queue[i], c)
		}
	}
	for i, goal := range w.goals {
		w.found[i].Next = w.next[goal]
	}
}

func (w *lossWalk) visit(id NodeID, next *UnsentMessage) {
	if have := w.next[id]; have != nil && next != nil && next.Time < have.Time {
		w.next[id] = next // keep the unsent message with the earliest time
	}
	if !w.seen[id] {
		w.seen[id], w.next[id] = true, next
		w.queue = append(w.queue, id)
	}
}

// derivation follows one successful or failed derivation of a goal.
func (w *lossWalk) derivation(goal, id NodeID) {
	next := w.next[goal]
	switch way := w.graph.Node(id); way.Kind {
	case Missing: // an absent pattern has a child for each tuple that could match it
		w.visit(id, next)
	case Grouped, Regrouped:
		for _, c := range way.Children {
			if !w.graph.Node(c).IsGoal() {
				w.derivation(goal, c)
			} else { // the group's actual value
				w.visit(c, next)
			}
		}
	case Blocked:
		w.blocked(goal, way)
	case Fired:
		for _, c := range way.Children {
			if w.graph.Node(c).IsGoal() {
				w.visit(c, next)
			}
		}
	}
}

// blocked follows a failed derivation. A message counts as lost only if no other premise fails.
func (w *lossWalk) blocked(id NodeID, way *Node) {
	if w.graph.Space && !way.Possible {
		return // no admissible scenario has this derivation, so no fault is to blame
	}
	goal, next := w.graph.Node(id), w.next[id]
	within := next
	if m := w.unsent(goal, way); m != nil {
		within = m
	}
	for _, c := range way.Children {
		n := w.graph.Node(c)
		if n.IsGoal() {
			w.visit(c, within)
		}
		late := n.Kind == OtherTime && n.Fault != (failure.Fault{})
		if (n.Kind == Lost || late) && len(way.Children) == 1 {
			tuple := goal.Args
			if goal.Kind == Holds { // an aggregate that would have another value
				tuple = n.Args
			}
			w.found = append(w.found, LostSupport{
				Tuple:    datalog.FormatTuple(w.graph.Program.SourceName(goal.Relation), w.graph.Program.Payload(goal.Relation, tuple)),
				Relation: w.graph.Program.SourceName(n.Relation),
				From:     show(n.From), To: show(n.To), Sent: []int{n.Time}, Faults: []failure.Fault{n.Fault},
			})
			l := &w.found[len(w.found)-1]
			l.at = n.Time + 1
			switch {
			case late:
				l.Arrives = n.At
			case n.At > 0: // the message was lost because the receiver is down at its arrival time
				l.at = n.At
			}
			w.goals = append(w.goals, id)
		}
	}
}

// unsent returns the message that a blocked rule would have sent to another node, or nil.
func (w *lossWalk) unsent(goal, way *Node) *UnsentMessage {
	rule := w.graph.Program.Rule(way.Rule)
	if rule.Timing != datalog.Asynchronous || len(goal.Args) == 0 {
		return nil
	}
	from, ok := eval.Compute(*rule.Location, way.Vars)
	if to := goal.Args[0]; ok && to.Type() != datalog.Unknown && from != to {
		return &UnsentMessage{w.graph.Program.SourceName(goal.Relation), show(from), show(to), way.Time}
	}
	return nil
}

// merged sorts the losses and merges those with the same relation, link and fault kind.
func (w *lossWalk) merged() []LostSupport {
	slices.SortFunc(w.found, func(a, b LostSupport) int {
		return cmp.Or(
			cmp.Compare(a.Sent[0], b.Sent[0]), cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To),
			cmp.Compare(a.Relation, b.Relation), cmp.Compare(a.Tuple, b.Tuple),
		)
	})
	type stream struct {
		relation, from, to string
		kind               failure.Kind // a node crashes at most once, so the fault's time is not needed
	}
	first := map[stream]int{}
	var list []LostSupport
	for _, l := range w.found {
		if l.Arrives > 0 && slices.ContainsFunc(list, l.same) {
			continue // the same late message, needed at another time
		}
		s := stream{l.Relation, l.From, l.To, l.Faults[0].Kind}
		i, again := first[s]
		if !again || l.Arrives > 0 {
			first[s] = len(list)
			list = append(list, l)
			continue
		}
		have := &list[i]
		if !slices.Contains(have.Sent, l.Sent[0]) {
			have.Sent = append(have.Sent, l.Sent[0])
			have.Next = nil
			if l.Tuple != have.Tuple && !slices.Contains(have.Others, l.Tuple) {
				have.Others = append(have.Others, l.Tuple)
			}
		}
		if !slices.Contains(have.Faults, l.Faults[0]) {
			have.Faults = append(have.Faults, l.Faults[0])
		}
	}
	return list
}
