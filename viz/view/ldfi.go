package view

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"molly/datalog"
	"molly/eval"
	"molly/internal/base/within"
	"molly/internal/explain/support"
	"molly/provenance"
	"molly/viz/internal/tuples"
	"molly/viz/lineage"
	"molly/viz/scene"
)

// LDFIStyle selects the lineage diagram of the LDFI paper: tuples only, with messages as dashed edges.
type LDFIStyle struct {
	// Support is the number of the highlighted support, from 1 to MaxSupport, or 0 for none.
	// Supports with fewer messages come first.
	Support int
}

// MaxSupport is the number of supports that are enumerated.
const MaxSupport = 32

// A StyleError explains why a lineage cannot be drawn in the requested style.
type StyleError string

func (e StyleError) Error() string { return string(e) }

// ldfi draws the derivations of the goals. If the faults remove a goal, it draws the failure-free
// derivations and marks the parts that are lost.
func (s Subject) ldfi(ctx context.Context, e *editor, goals []provenance.Goal, o lineage.Options) (*scene.Scene, error) {
	run := s.Run.Run
	absent := func(g provenance.Goal) bool { return len(g.Matches(run)) == 0 }
	b := &tupleBuilder{editor: e, number: map[provenance.NodeID]int{}}
	if s.Free != nil && (s.Difference || slices.ContainsFunc(goals, absent)) {
		run, b.faulty = s.Free.Run, s.Run.Run
	}
	var facts []provenance.Goal
	var goal support.Goal
	for _, g := range goals {
		for _, f := range g.Matches(run) {
			facts = append(facts, provenance.Goal{Fact: f})
			goal = append(goal, f)
		}
	}
	if facts == nil {
		return nil, StyleError("the tuple has no derivation, with or without the faults; the default style shows why")
	}
	graph, err := provenance.Explain(ctx, run, nil, facts...)
	if err != nil {
		return nil, err
	}
	supports, complete, err := support.Enumerate(ctx, run, goal, MaxSupport)
	if err != nil {
		return nil, err
	}
	n := s.LDFI.Support
	if n < 0 || n > len(supports) {
		return nil, StyleError(fmt.Sprintf("there is no support %d: choose from 1 to %d", n, len(supports)))
	}
	b.graph, b.run, b.affected = graph, run, affectedRelations(run)
	caption := tuples.Graph{Title: e.heading(s.Title)}
	if derived := b.highlight(supports, n); !derived {
		alone, err := supports[n-1].Alone(ctx, run)
		if err != nil {
			return nil, err
		}
		if b.graph, err = provenance.Explain(ctx, alone, nil, facts...); err != nil {
			return nil, err
		}
		b.highlight(supports[n-1:n], 1)
		b.faulty, caption.Remark = nil, "This is the run in which only this support arrives."
	}
	if o.Lanes || e.Order != nil {
		caption.Lanes = e.lanes(run.Nodes())
	}
	if n > 0 {
		var terms []string
		for _, f := range append(supports[n-1].Losses(ctx, run, goal), supports[n-1].Falsifier(run.Spec, run.Nodes())...) {
			terms = append(terms, e.text(f.String()))
		}
		caption.Support, caption.Falsifier = fmt.Sprintf("support %d of %d", n, len(supports)), strings.Join(terms, " ∨ ")
		if !complete {
			caption.Support = fmt.Sprintf("support %d of at least %d", n, len(supports))
		}
	}
	return b.fit(ctx, caption, o)
}

// highlight marks the nodes of all supports, and those of the n-th unless n is 0. It reports false if the
// lineage has no derivation from that support.
func (b *tupleBuilder) highlight(supports []support.Support, n int) (derived bool) {
	b.supporting, derived = map[provenance.NodeID]bool{}, true
	for i, x := range supports {
		nodes, ok := proofOf(b.graph, x)
		maps.Copy(b.supporting, nodes)
		if i == n-1 {
			b.support, derived = nodes, ok
		}
	}
	return derived
}

// fit draws the most detailed graph that has at most o.Fold tuples and fits the width.
func (b *tupleBuilder) fit(ctx context.Context, g tuples.Graph, o lineage.Options) (*scene.Scene, error) {
	details := []struct {
		onlySupport, onlyMessages bool
		remark                    string
	}{
		{}, {false, true, "Only the tuples that are sent are drawn."},
		{true, false, "Only this support is drawn."}, {true, true, "Only the messages of this support are drawn."},
	}
	if b.support == nil {
		details = details[:2]
	}
	for i, remark := 0, g.Remark; ; i++ {
		last := o.Fold == 0 || i == len(details)-1
		b.onlySupport, b.onlyMessages = details[i].onlySupport, details[i].onlyMessages
		g.Remark = strings.TrimSpace(remark + " " + details[i].remark)
		g.Nodes, g.Edges = b.build(o.Fold)
		if !last && len(g.Nodes) > o.Fold {
			continue
		}
		for _, note := range b.Notes {
			k := slices.IndexFunc(g.Nodes, func(n tuples.Node) bool {
				return n.Place == b.node(note.Node) && n.Time <= note.Time && note.Time <= n.Until
			})
			if k < 0 {
				return nil, &NoteError{note}
			}
			g.Nodes[k].Note = strings.TrimSpace(g.Nodes[k].Note + " " + note.Text)
		}
		picture, err := within.Context(ctx, func() *scene.Scene { return tuples.Draw(g, o.Style) })
		if err != nil || last || o.Width <= 0 || picture.W <= o.Width+0.01 {
			return picture, err
		}
	}
}

// affectedRelations marks the relations that depend on a message or a crash, or, if nodes can
// restart, on state that a restart erases.
func affectedRelations(run *eval.Run) []bool {
	p := run.Program()
	affected := make([]bool, len(p.Relations))
	for _, r := range []datalog.RelID{p.Crash, p.Outage} {
		if r != datalog.NoRelation {
			affected[r] = true
		}
	}
	for _, in := range p.Inputs {
		affected[in.Relation] = true
	}
	for changed := true; changed; {
		changed = false
		for _, r := range p.Rules {
			reads := func(l datalog.Literal) bool { return l.Kind != datalog.Comparison && affected[l.Atom.Relation] }
			if !affected[r.Head.Relation] && (r.Timing == datalog.Asynchronous ||
				r.Timing == datalog.Inductive && run.Spec.Restarts > 0 || slices.ContainsFunc(r.Body, reads)) {
				affected[r.Head.Relation], changed = true, true
			}
		}
	}
	return affected
}

// tupleBuilder reduces a provenance graph to its visible tuples.
type tupleBuilder struct {
	*editor
	graph                     *provenance.Graph
	run, faulty               *eval.Run // faulty is nil unless run is the failure-free run that it is compared with
	affected                  []bool
	support                   map[provenance.NodeID]bool
	supporting                map[provenance.NodeID]bool // the nodes of any support
	onlySupport, onlyMessages bool

	out    tuples.Graph
	number map[provenance.NodeID]int
	source []provenance.NodeID
}

func (b *tupleBuilder) build(fold int) ([]tuples.Node, []tuples.Edge) {
	b.out, b.source = tuples.Graph{}, nil
	clear(b.number)
	for _, r := range b.graph.Roots {
		b.out.Nodes[b.add(r)].Root = true
	}
	for k := 0; k < len(b.source); k++ {
		id := b.source[k]
		b.link(id, tuples.Edge{From: k, Strong: b.support[id]}, map[visit]bool{})
	}
	if fold > 0 {
		b.out.MergeRounds()
	}
	return b.out.Nodes, b.out.Edges
}

func (b *tupleBuilder) add(id provenance.NodeID) int {
	if k, known := b.number[id]; known {
		return k
	}
	n := b.graph.Node(id)
	place, _, _ := About(b.run.Nodes(), n.Args)
	b.out.Nodes = append(b.out.Nodes, tuples.Node{
		Tuple: b.text(terse(datalog.FormatTuple(b.graph.Program.SourceName(n.Relation), n.Args))), Place: b.node(place),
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
	return b.kept(r.Name) || b.affected[n.Relation] && r.For == "" && !b.hidden(r.Name) && (sent || !b.onlyMessages)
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
					edge.Fault = b.text(f.String())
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
		case n.Kind == provenance.Holds && b.visible(n):
			connect(c)
		case n.Kind == provenance.Holds || n.Kind == provenance.Fired || n.Kind == provenance.Grouped ||
			b.supporting[c]:
			below := edge
			below.Strong = edge.Strong && b.support[c]
			linked = b.link(c, below, seen) || linked
		}
	}
	// A message needs a tail, even if no fault can affect its premises.
	for _, c := range children {
		if n := b.graph.Node(c); sends && !linked && n.Kind == provenance.Holds &&
			!slices.Contains(b.Hide, b.graph.Program.Relations[n.Relation].Name) {
			connect(c)
		}
	}
	return linked
}
