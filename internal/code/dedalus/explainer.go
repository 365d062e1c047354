package dedalus

import (
	"fmt"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/provenance"
)

// maxNodes bounds the graph of an explanation. Goals are expanded breadth first, so the limit cuts
// off the most distant ones.
const maxNodes = 20_000

// noFault marks an event that corresponds to no fault of a run.
var noFault failure.Fault

// explainer builds one explanation. [provenance.Explain] cannot, because it needs a run with global
// rounds. The times in the graph are local.
type explainer struct {
	*History
	graph *provenance.Graph
	goals map[goalKey]provenance.NodeID
	queue []goal // those that have no children yet
	err   error  // the first failure to evaluate a step, which voids the explanation
}

// goal is a tuple or pattern at a step. The step is nil for crash and outage.
type goal struct {
	id   provenance.NodeID
	step *step
}

type goalKey struct {
	kind       provenance.Kind
	node, time int
	relation   datalog.RelID
	args       string
}

func (h *History) newExplainer() *explainer {
	return &explainer{History: h, graph: &provenance.Graph{Program: h.target.program}, goals: map[goalKey]provenance.NodeID{}}
}

// explain returns the graph of those facts of a step that match a pattern, or of the pattern's absence.
func (x *explainer) explain(s *step, facts []datalog.Fact, pattern datalog.Fact) (*provenance.Graph, error) {
	for _, f := range facts {
		if matches(pattern, f) {
			x.graph.Roots = append(x.graph.Roots, x.holds(s, f))
		}
	}
	if x.graph.Roots == nil {
		x.graph.Roots = append(x.graph.Roots, x.missing(s, pattern))
	}
	for i := 0; i < len(x.queue); i++ {
		g := x.queue[i]
		n := x.graph.Node(g.id)
		switch {
		case g.step != nil && !x.load(g.step):
			return nil, x.err
		case len(x.graph.Nodes) > maxNodes:
			n.Elided = true
		case n.Kind == provenance.Holds:
			x.why(g.step, n.Fact, g.id)
		default:
			x.whyNot(g.step, n.Fact, g.id)
		}
	}
	if x.err != nil {
		return nil, x.err
	}
	return x.graph, nil
}

// goal returns the node of a tuple or pattern at a step, and queues it if it is new.
func (x *explainer) goal(kind provenance.Kind, s *step, f datalog.Fact) provenance.NodeID {
	key := goalKey{kind: kind, relation: f.Relation, args: datalog.FormatArgs(f.Args)}
	if x.isFault(f.Relation) {
		s = nil
	} else {
		key.node, key.time = s.node, s.begins.Time
	}
	id, known := x.goals[key]
	if !known {
		id = x.add(about(kind, datalog.Fact{Relation: f.Relation, Args: f.Args, Time: key.time}))
		x.goals[key] = id
		x.queue = append(x.queue, goal{id, s})
	}
	return id
}

// about returns a node without a rule.
func about(kind provenance.Kind, f datalog.Fact) provenance.Node {
	return provenance.Node{Kind: kind, Fact: f, Rule: provenance.NoRuleID}
}

// ofRule returns the node of a rule whose premises are those of a step.
func ofRule(kind provenance.Kind, rule int, s *step) provenance.Node {
	n := about(kind, datalog.Fact{Time: s.begins.Time})
	n.Rule = rule
	return n
}

func (x *explainer) add(n provenance.Node) provenance.NodeID {
	x.graph.Nodes = append(x.graph.Nodes, n)
	return provenance.NodeID(len(x.graph.Nodes) - 1)
}

// event adds a reason that is described in words. A shortened explanation keeps the path to it if it has a fault.
func (x *explainer) event(fault failure.Fault, format string, args ...any) provenance.NodeID {
	n := about(provenance.Event, datalog.Fact{})
	n.Fault, n.Text = fault, fmt.Sprintf(format, args...)
	return x.add(n)
}

func (x *explainer) link(parent provenance.NodeID, children ...provenance.NodeID) {
	n := x.graph.Node(parent)
	n.Children = append(n.Children, children...)
}

// child adds a node below a parent.
func (x *explainer) child(parent provenance.NodeID, n provenance.Node) provenance.NodeID {
	id := x.add(n)
	x.link(parent, id)
	return id
}

func (x *explainer) isExplained(id provenance.NodeID) bool { return len(x.graph.Node(id).Children) > 0 }

// load computes the facts and firings of a step, and reports whether that succeeded.
func (x *explainer) load(s *step) bool {
	if x.err == nil {
		x.err = x.open(s)
	}
	return x.err == nil
}
