package provenance

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
)

// A family is a list of graph nodes that differ only in time, sorted by time. The text output
// explains a family as a whole, so that a repetition across rounds is printed once.
type family []NodeID

// persistence links a goal to the same tuple in the previous round.
type persistence struct {
	before     NodeID
	derivation NodeID // the node for the rule p@next :- p, fired or blocked
}

// persistedFrom finds an unconditional persistence rule among a goal's derivations.
func (t *textWriter) persistedFrom(id NodeID) (k persistence, ok bool) {
	g := t.graph
	n := g.Node(id)
	if !n.IsGoal() {
		return k, false
	}
	for _, c := range n.Children {
		way := g.Node(c)
		if (way.Kind != Fired && way.Kind != Blocked) || len(way.Children) != 1 {
			continue
		}
		if r := g.Program.Rule(way.Rule); r.Timing != datalog.Inductive || len(r.Body) != 1 {
			continue
		}
		before := g.Node(way.Children[0])
		if before.Kind == n.Kind && before.Relation == n.Relation && slices.Equal(before.Args, n.Args) {
			return persistence{way.Children[0], c}, true
		}
	}
	return k, false
}

// withPast adds the goals for the same tuples in earlier rounds, following persistence rules.
func (t *textWriter) withPast(ids family) family {
	in := map[NodeID]bool{}
	var all family
	for _, id := range ids {
		for !in[id] {
			in[id] = true
			all = append(all, id)
			if k, ok := t.persistedFrom(id); ok {
				id = k.before
			}
		}
	}
	return t.sorted(all)
}

// sorted sorts graph nodes by time and removes duplicates.
func (t *textWriter) sorted(ids family) family {
	slices.SortFunc(ids, func(x, y NodeID) int {
		return cmp.Or(cmp.Compare(t.when(x), t.when(y)), cmp.Compare(x, y))
	})
	return slices.Compact(ids)
}

// when returns a graph node's time or, for an absent crash tuple, its crash time.
func (t *textWriter) when(id NodeID) int {
	n := t.graph.Node(id)
	if n.Kind == Missing && n.Relation == t.graph.Program.Crash {
		return int(n.Args[2].Number())
	}
	return n.Time
}

// times formats the times of a family of graph nodes, such as 1, 3…7.
func (t *textWriter) times(ids family) string {
	var list []int
	for _, id := range ids {
		list = append(list, t.when(id))
	}
	list = slices.Compact(list)
	to := "…"
	if t.options.ASCII {
		to = ".."
	}
	return timeRanges(list, to)
}

// derivations groups the children of some graph nodes into families that differ only in time, in
// order of first occurrence. It skips the children that except selects.
func (t *textWriter) derivations(ids family, except func(parent, child NodeID) bool) []family {
	var list []family
	index := map[string]int{}
	for _, id := range ids {
		n := t.graph.Node(id)
		for _, c := range n.Children {
			if except != nil && except(id, c) {
				continue
			}
			key := t.familyKey(c, n.Kind == Grouped || n.Kind == Regrouped)
			i, known := index[key]
			if !known {
				i = len(list)
				index[key] = i
				list = append(list, nil)
			}
			list[i] = append(list[i], c)
		}
	}
	for i := range list {
		list[i] = t.sorted(list[i])
	}
	return list
}

// premises groups the premises of derivations that differ only in time by their body position.
func (t *textWriter) premises(ways family) []family {
	var list []family
	for i := range t.graph.Node(ways[0]).Children {
		var f family
		for _, w := range ways {
			f = append(f, t.graph.Node(w).Children[i])
		}
		list = append(list, t.sorted(f))
	}
	return list
}

// familyKey returns the same key for nodes that differ only in time.
func (t *textWriter) familyKey(id NodeID, binding bool) string {
	n := t.graph.Node(id)
	var b strings.Builder
	fmt.Fprintf(&b, "%v %d ", n.Kind, n.Rule)
	if binding {
		fmt.Fprintf(&b, "%v ", n.Vars)
	}
	switch n.Kind {
	case Holds, Missing:
		args := n.Args
		if n.Kind == Missing && n.Relation == t.graph.Program.Crash && !isPattern(args[2:]) {
			args = args[1:2] // ignore the observer and the time of a crash that does not happen
		}
		fmt.Fprintf(&b, "%d %q", n.Relation, fmt.Sprint(args))
	case Fired, Blocked, Grouped, Regrouped:
		for _, c := range n.Children {
			fmt.Fprintf(&b, "(%s)", t.familyKey(c, n.Kind == Grouped || n.Kind == Regrouped))
		}
	case Given, Stated, Unchosen:
		fmt.Fprintf(&b, "%v", n.Fact)
		if n.Fault != (failure.Fault{}) {
			fmt.Fprintf(&b, " %v", n.Fault)
		}
	case Down, Up:
		fmt.Fprintf(&b, "%v %v", n.From, n.Fault)
	case OtherTime:
		fmt.Fprintf(&b, "%v %v %d %d", n.From, n.To, n.At-n.Time, n.Fault.Time-n.Time)
	case Lost:
		fmt.Fprintf(&b, "%v %v %d", n.From, n.To, n.Fault.Kind) // a node crashes at most once, so the fault's time is not needed
	case Arrived:
		fmt.Fprintf(&b, "%v %v %d %d", n.From, n.To, n.Fault.Kind, n.At-n.Time)
		if n.Fault != (failure.Fault{}) {
			fmt.Fprintf(&b, " %d", n.Fault.Time-n.Time)
		}
	case NoNode:
		fmt.Fprintf(&b, "%v %v", n.From, n.To)
	case NoRule:
		fmt.Fprintf(&b, "%d", n.Relation)
	default:
		fmt.Fprintf(&b, "%d %q %q", n.Relation, fmt.Sprint(n.Args), n.Text)
	}
	return b.String()
}
