package view

import (
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/provenance"
	"molly/viz"
	"molly/viz/internal/tuples"
)

// tupleBuilder reduces a provenance graph to its visible tuples.
type tupleBuilder struct {
	*editor
	graph       *provenance.Graph
	run, faulty *eval.Run // faulty is nil unless run is the failure-free run that it is compared with
	events      []bool    // by relation: it has inputs or timed facts
	affected    []bool
	support     map[provenance.NodeID]bool
	supporting  map[provenance.NodeID]bool // the nodes of any support
	detail

	out    tuples.Graph
	small  bool // out has every tuple and round
	number map[provenance.NodeID]int
	source []provenance.NodeID
}

// build adds the tuples of the current detail to a graph that has only its texts.
func (b *tupleBuilder) build(caption viz.Graph, fold bool) (viz.Graph, error) {
	b.out, b.source = tuples.Graph{}, nil
	caption.Remark = strings.TrimSpace(caption.Remark + " " + b.remark)
	clear(b.number)
	for _, r := range b.graph.Roots {
		b.out.Nodes[b.add(r)].Root = true
	}
	for k := 0; k < len(b.source); k++ {
		id := b.source[k]
		b.link(id, tuples.Edge{From: k, Strong: b.support[id]}, map[visit]bool{})
	}
	leastReplicas := 3 // a small graph has room for two branches
	abridged := b.onlyMessages || b.onlySupport
	b.small = !abridged && b.out.Small()
	if fold && !b.small {
		b.out.MergeRounds()
		leastReplicas = 2
	}
	if b.onlyMessages {
		b.out.DropImplied()
	}
	err := b.attachNotes()
	if fold && caption.Places == nil {
		b.out.MergeReplicas(leastReplicas, func(relation string, args []string) string {
			return b.tersely().call(relation, args, noColumn)
		})
	}
	return b.out.AddTo(caption), err
}

func (b *tupleBuilder) attachNotes() error {
	for _, note := range b.Notes {
		k := slices.IndexFunc(b.out.Nodes, func(n tuples.Node) bool {
			return n.Place == b.name(note.Node) && n.Time <= note.Time && note.Time <= n.Until
		})
		if k < 0 {
			return &NoteError{note}
		}
		b.out.Nodes[k].Note = strings.TrimSpace(b.out.Nodes[k].Note + " " + note.Text)
	}
	return nil
}

func (b *tupleBuilder) add(id provenance.NodeID) int {
	if k, known := b.number[id]; known {
		return k
	}
	n := b.graph.Node(id)
	place, _, _ := About(b.run.Nodes(), n.Args)
	name := b.graph.Program.SourceName(n.Relation)
	var args []tuples.Arg
	for _, v := range n.Args {
		args = append(args, tuples.Arg{Text: b.tersely().value(v), IsNode: isNode(b.run.Nodes(), v)})
	}
	b.out.Nodes = append(b.out.Nodes, tuples.Node{
		Tuple: b.tersely().tuple(name, n.Args, noColumn), Relation: name, Args: args, Place: b.name(place),
		Time: n.Time, Until: n.Time, Strong: b.support[id], Lost: b.faulty != nil && len(n.Matches(b.faulty)) == 0,
	})
	b.number[id], b.source = len(b.source), append(b.source, id)
	return b.number[id]
}

func (b *tupleBuilder) visible(n *provenance.Node) bool {
	r := b.graph.Program.Relations[n.Relation]
	sent := slices.ContainsFunc(b.graph.Program.Rules, func(rule datalog.Rule) bool {
		return rule.Timing == datalog.Asynchronous && b.graph.Program.SourceName(rule.Head.Relation) == r.Name
	})
	inDetail := sent || b.events[n.Relation] || !b.onlyMessages
	return b.kept(r.Name) || (b.affected[n.Relation] && r.For == "" && !b.hidden(r.Name) && inDetail)
}

// visit is a hidden node, reached by an edge of one kind.
type visit struct {
	id   provenance.NodeID
	edge tuples.Edge
}

// link adds edges to the nearest visible tuples below a node, and reports whether there are any.
func (b *tupleBuilder) link(id provenance.NodeID, edge tuples.Edge, seen map[visit]bool) (linked bool) {
	if linked, ok := seen[visit{id, edge}]; ok {
		return linked
	}
	seen[visit{id, edge}] = false
	defer func(v visit) { seen[v] = linked }(visit{id, edge})
	children, sends := b.graph.Node(id).Children, false
	for _, c := range children {
		if m := b.graph.Node(c); m.Kind == provenance.Arrived {
			sends, edge.Message = true, true
			if b.faulty != nil {
				if f, lost := b.faulty.Scenario.LostBy(m.From.Text(), m.To.Text(), m.Time); lost {
					edge.Fault = b.fault(f)
				}
			}
		}
	}
	kind := b.graph.Node(id).Kind
	negated := kind != provenance.Holds && kind != provenance.Fired && kind != provenance.Grouped
	connect := func(to provenance.NodeID) {
		e := edge
		e.To, linked = b.add(to), true
		b.out.Connect(e)
	}
	for _, c := range children {
		switch n := b.graph.Node(c); {
		case b.onlySupport && !b.support[c]:
		case negated && !b.supporting[c]:
		case n.Kind == provenance.Holds && (b.visible(n) || b.suppliesPayload(c, children)):
			connect(c)
		case n.Kind == provenance.Holds || n.Kind == provenance.Fired || n.Kind == provenance.Grouped ||
			b.supporting[c]:
			below := edge
			below.Strong = edge.Strong && b.support[c]
			linked = b.link(c, below, seen) || linked
		}
	}
	if sends && !linked { // a message needs a tail, even if none of its premises is visible
		if trigger, found := b.trigger(children); found {
			connect(trigger)
		}
	}
	return linked
}
