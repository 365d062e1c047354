package provenance

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/base/numeral"
)

// Text prints a graph as a tree, from the roots down to their premises.
//
// A tuple that holds at several times for the same reasons is printed once, as in p@2…5. A shared
// goal is explained and numbered at its first occurrence, and later ones cite the number.
func (g *Graph) Text(o TextOptions) string {
	text, _ := g.textWithin(math.MaxInt, o)
	return text
}

// textWithin is [Graph.Text], but gives up as soon as the text has more than some lines.
func (g *Graph) textWithin(lines int, o TextOptions) (text string, fits bool) {
	draft := newTextWriter(g, o, lines, nil) // a first pass finds the goals that are cited
	draft.roots()
	if draft.room < 0 {
		return "", false
	}
	if len(draft.referred) == 0 {
		return draft.out.String(), true
	}
	final := newTextWriter(g, o, lines, draft.referred)
	final.roots()
	return final.out.String(), true
}

func (t *textWriter) roots() {
	for i, root := range t.graph.Roots {
		if i > 0 {
			t.line("", "")
		}
		t.goal(family{root}, "", "", "", 0)
	}
}

// goal prints a goal, at one or more times, and its explanation. first is the indentation of its
// line, rest that of the lines below, and prefix precedes the tuple.
func (t *textWriter) goal(ids family, first, rest, prefix string, depth int) {
	if t.room < 0 {
		return
	}
	all := t.withPast(ids)
	var fresh family
	var old []int // earlier explanations that cover the other times
	for _, id := range all {
		if e, ok := t.explained[id]; !ok {
			fresh = append(fresh, id)
		} else if !slices.Contains(old, e) {
			old = append(old, e)
		}
	}
	if len(fresh) == 0 {
		t.line(first, prefix+t.claim(ids)+": "+t.see(old))
		return
	}
	ways := t.derivations(fresh, func(parent, child NodeID) bool { // the goal's line already names the persistence rule
		k, keeps := t.persistedFrom(parent)
		return keeps && k.derivation == child
	})
	line := prefix + t.claimWithPast(ids, all)
	if purpose := t.purpose(t.graph.Node(ids[0])); purpose == datalog.RejectedHelper || purpose == datalog.DeferredHelper ||
		purpose.OrdersQueue() || purpose == datalog.TimeoutHelper || purpose.OfMonitor() {
		// The condition above selects the purposes.
		//exhaustive:ignore
		switch purpose {
		case datalog.RejectedHelper:
			ways = t.choiceReasons(ways)
		case datalog.TimeoutHelper:
			ways = t.timerReasons(ways)
		default:
			ways = t.turnReasons(t.graph.Node(ids[0]), ways)
		}
		if len(ways) == 0 {
			t.line(first, line)
			return
		}
	}
	if t.graph.Node(fresh[0]).Elided && len(ways) == 0 {
		t.line(first, line+" …")
		return
	}
	if reason, ok := t.short(all, ways); ok && len(old) == 0 {
		t.line(first, line+reason)
		return
	}
	if len(ways) == 0 { // the goal is only persisted from times that are explained elsewhere
		t.line(first, line+": "+t.see(old))
		return
	}
	if t.options.Depth > 0 && depth >= t.options.Depth {
		t.line(first, line+" …")
		return
	}
	t.count++
	for _, id := range fresh {
		t.explained[id] = t.count
	}
	if t.referred[t.count] {
		t.number[t.count] = len(t.number) + 1
		line += fmt.Sprintf("  #%d", t.number[t.count])
	}
	t.line(first, line)
	more := 0
	for _, id := range fresh {
		more += t.graph.Node(id).More
	}
	var tail []string
	if len(old) > 0 {
		tail = append(tail, "at other times: "+t.see(old))
	}
	if more > 0 {
		tail = append(tail, "and "+numeral.Count(more, "more binding")+" of these rules, failing at the same point")
	}
	parent := t.graph.Node(fresh[0])
	if n := len(ways) - maxShown; n > 0 && parent.Kind == Missing && isPattern(parent.Args) {
		ways = ways[:maxShown]
		tail = append(tail, "and "+numeral.Count(n, "more such case"))
	} else if n := t.excess(ways); n > 0 {
		ways = ways[:t.options.width]
		tail = append(tail, "and "+numeral.Count(n, "more failed derivation"))
	}
	for i, w := range ways {
		last := i == len(ways)-1 && len(tail) == 0
		t.node(parent, w, rest+t.branch(last), rest+t.bar(last), depth)
	}
	for i, text := range tail {
		t.line(rest, t.branch(i == len(tail)-1)+text)
	}
}

// see cites earlier explanations by number.
func (t *textWriter) see(explanations []int) string {
	var parts []string
	for _, e := range explanations {
		t.referred[e] = true
		parts = append(parts, fmt.Sprintf("#%d", t.number[e]))
	}
	return "see " + strings.Join(parts, ", ")
}

// node prints children of parent that differ only in time.
func (t *textWriter) node(parent *Node, ids family, first, rest string, depth int) {
	if t.room < 0 {
		return
	}
	n := t.graph.Node(ids[0])
	switch n.Kind {
	case Holds, Missing:
		prefix := ""
		switch {
		case t.purpose(n) != "":
		case n.Kind == Holds && parent.Kind == Blocked:
			prefix = "notin fails: "
		case n.Kind == Holds && parent.Kind == Regrouped:
			prefix = "instead: "
		case n.Kind == Missing && parent.Kind == Fired:
			prefix = "notin: "
		}
		t.goal(ids, first, rest, prefix, depth+1)
	case Fired, Blocked:
		line := t.heading(parent, n)
		premises := slices.DeleteFunc(t.premises(ids), func(p family) bool { return t.isStamp(n, t.graph.Node(p[0])) })
		if t.options.chains && len(premises) == 1 {
			t.node(n, premises[0], first, rest, depth)
			return
		}
		if reason, ok := t.inlineFailure(n, premises); ok {
			t.line(first, line+" "+reason)
			return
		}
		t.line(first, line)
		t.below(n, premises, "", rest, depth)
	case Grouped, Regrouped:
		ways, omitted := t.derivations(ids, nil), ""
		if t.options.chains && len(ways) == 1 {
			t.node(n, ways[0], first, rest, depth)
			return
		}
		if more := t.excess(ways); more > 0 {
			ways, omitted = ways[:t.options.width], "and "+numeral.Count(more, "more binding")
		}
		t.line(first, t.heading(parent, n))
		t.below(n, ways, omitted, rest, depth)
	default:
		t.line(first, t.leaf(ids))
	}
}

// excess returns the number of children beyond the width of the text.
func (t *textWriter) excess(children []family) int {
	if t.options.width == 0 {
		return 0
	}
	return max(0, len(children)-t.options.width)
}

// below prints the children of a node, and then a line about the omitted ones, unless that is empty.
func (t *textWriter) below(n *Node, children []family, omitted, rest string, depth int) {
	for i, c := range children {
		last := i == len(children)-1 && omitted == ""
		t.node(n, c, rest+t.branch(last), rest+t.bar(last), depth)
	}
	if omitted != "" {
		t.line(rest, t.branch(true)+omitted)
	}
}

// inlineFailure returns the explanation of a Blocked node with a single failing premise, if it fits on the
// same line.
func (t *textWriter) inlineFailure(n *Node, premises []family) (reason string, ok bool) {
	if n.Kind != Blocked || len(premises) != 1 {
		return "", false
	}
	child := premises[0]
	switch t.graph.Node(child[0]).Kind {
	case Holds:
		return "", false
	case Missing:
		if len(t.withPast(child)) > len(child) {
			return "", false
		}
		reason, ok := t.short(child, t.derivations(child, nil))
		return t.claim(child) + reason, ok
	}
	return t.leaf(child), true
}

func (t *textWriter) line(first, text string) {
	t.out.WriteString(first + text + "\n")
	t.room -= 1 + strings.Count(text, "\n")
}

func (t *textWriter) branch(last bool) string {
	switch {
	case t.options.ASCII && last:
		return "`- "
	case t.options.ASCII:
		return "|- "
	case last:
		return "└─ "
	default:
		return "├─ "
	}
}

func (t *textWriter) bar(last bool) string {
	switch {
	case last:
		return "   "
	case t.options.ASCII:
		return "|  "
	default:
		return "│  "
	}
}
