package view

import (
	"slices"
	"strconv"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/provenance"
	"molly/viz"
)

// graphBuilder converts a provenance graph to a drawable graph. Leaves that describe the fate of a
// message or a goal become attributes of their parents.
type graphBuilder struct {
	words
	nodes  []string // of the system
	graph  *provenance.Graph
	out    viz.Graph
	number map[provenance.NodeID]int
	source []provenance.NodeID // by node of out
	titles map[int]string      // by rule
}

func (w words) newGraphBuilder(title string, run *eval.Run, graph *provenance.Graph) *graphBuilder {
	f := &graphBuilder{words: w, nodes: run.Nodes(), graph: graph, number: map[provenance.NodeID]int{}, titles: map[int]string{}}
	f.out.Nodes = make([]viz.GraphNode, 0, len(graph.Nodes))
	f.out.Title, f.out.Places = title, f.nodes
	return f
}

// relation returns the source name of a relation.
func (f *graphBuilder) relation(r datalog.RelID) string { return f.graph.Program.SourceName(r) }

// label sets the label of a goal or leaf. A helper relation's tuple is described in terms of the
// source program, as in log("a", 1)@2 is deleted.
func (f *graphBuilder) label(n *viz.GraphNode, fact datalog.Fact) {
	subject, predicate := f.phrase(f.graph.Program, fact, !n.Absent)
	n.Relation = f.relation(fact.Relation)
	n.Alike, n.Suffix, n.Label = subject, "", subject
	if predicate != "" {
		n.Suffix = " " + predicate
	}
	if fact.Time != 0 {
		n.Label = subject + "@" + strconv.Itoa(fact.Time) + n.Suffix
	}
	n.Title = n.Label
}

// absentLabel returns the label of a tuple that does not hold.
func (f *graphBuilder) absentLabel(fact datalog.Fact) string {
	n := viz.GraphNode{Absent: true}
	f.label(&n, fact)
	return n.Label
}

func (f *graphBuilder) add(id provenance.NodeID, n viz.GraphNode) int {
	f.out.Nodes = append(f.out.Nodes, n)
	f.source = append(f.source, id)
	return len(f.out.Nodes) - 1
}

func (f *graphBuilder) link(parent, child int) {
	n := &f.out.Nodes[parent]
	if !slices.Contains(n.Children, child) {
		n.Children = append(n.Children, child)
	}
}

// goal adds a goal unless it is already there. lacking marks it as removed by faults.
func (f *graphBuilder) goal(id provenance.NodeID, lacking bool) (number int, fresh bool) {
	if k, known := f.number[id]; known {
		if lacking {
			f.out.Nodes[k].Cut = true
		}
		return k, false
	}
	n := f.graph.Node(id)
	place, _, _ := About(f.nodes, n.Args)
	node := viz.GraphNode{Kind: viz.Goal, Place: place, Time: n.Time, Absent: n.Kind == provenance.Missing, Cut: lacking}
	f.label(&node, n.Fact)
	k := f.add(id, node)
	f.number[id] = k
	return k, true
}
