package dedalus

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/node"
	"molly/provenance"
)

// Ask explains why a tuple such as log("b", "x")@3 holds or does not hold at that local time of its
// node. The time defaults to the node's last step, and _ matches anything. A tuple of pre, post or
// never is explained from the latest steps of all nodes.
func (h *History) Ask(text string) (*provenance.Graph, error) {
	g, err := provenance.ParseGoal(h.target.program, 0, text)
	if err != nil {
		return nil, err
	}
	if h.isFault(g.Relation) {
		return h.explainFault(g.Fact)
	}
	if global, _ := h.derives(g.Relation); global {
		return h.askObserver(g.Fact)
	}
	nodes := h.world.System.Nodes
	n := slices.Index(nodes, g.Args[0].Text())
	if n < 0 {
		return nil, fmt.Errorf("%s has no location: its first column must be one of %s", h.tuple(g.Fact), strings.Join(nodes, ", "))
	}
	time := g.Time
	if time == 0 {
		time = max(1, Of(h.world, n).Time())
	}
	return h.explain(n, time, g.Fact)
}

// explanationLines is the approximate length of an explanation, which must fit the panel of the debugger.
const explanationLines = 30

// Explain writes one sufficient reason from the result of [History.Ask].
func Explain(w *node.World, tuple string, out io.Writer) error {
	h, err := NewHistory(w)
	if err != nil {
		return err
	}
	graph, err := h.Ask(tuple)
	if err != nil {
		return err
	}
	text, all := graph.Reason().Brief(explanationLines, provenance.TextOptions{}, nil)
	if !all {
		text += "\nShowing part of one explanation; ask about one of its tuples to see more.\n"
	}
	_, err = io.WriteString(out, text)
	return err
}

// LastRules lists the rules that fired in a node's last step: a list of Firing.
func LastRules(w *node.World, n int) (any, error) {
	h, err := NewHistory(w)
	if err != nil {
		return nil, err
	}
	return h.Firings(n, Of(w, n).Time())
}

// isFault reports whether a relation is crash or outage, whose tuples belong to no step.
func (h *History) isFault(r datalog.RelID) bool {
	return r == h.target.program.Crash || r == h.target.program.Outage
}

// explainFault explains the tuples of crash or outage that match a pattern, or that there is none.
func (h *History) explainFault(pattern datalog.Fact) (*provenance.Graph, error) {
	return h.newExplainer().explain(nil, h.target.faultFacts(h.faults), pattern)
}

// explain explains the tuples of a node's step that match a pattern, or why there is none.
func (h *History) explain(n, time int, pattern datalog.Fact) (*provenance.Graph, error) {
	x := h.newExplainer()
	s := h.at(n, time)
	if s == nil {
		x.graph.Roots = []provenance.NodeID{x.missingStep(n, time, pattern)}
		return x.graph, nil
	}
	if err := h.open(s); err != nil {
		return nil, err
	}
	return x.explain(s, s.facts, pattern)
}
