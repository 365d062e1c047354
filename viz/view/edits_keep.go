package view

import (
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
	"molly/eval"
	"molly/viz"
)

// keptChanges returns the changes of the kept relations that are not only messages. As in a cause, a
// tuple that only @next rules derive is marked in the round that stores it.
func (e *editor) keptChanges() (list []viz.Change) {
	if e.run == nil {
		return nil
	}
	for _, name := range slices.Compact(slices.Sorted(slices.Values(e.Keep))) {
		list = append(list, stateChanges(e.run, name)...)
	}
	return list
}

func stateChanges(run *eval.Run, name string) []viz.Change {
	p := run.Program()
	relation, ok := p.Lookup(name)
	timings := map[datalog.Timing]bool{}
	for _, r := range p.Rules {
		if r.Head.Relation == relation {
			timings[r.Timing] = true
		}
	}
	if !ok || len(timings) == 1 && timings[datalog.Asynchronous] {
		return nil
	}
	stored := len(timings) == 1 && timings[datalog.Inductive]
	return edited(relationChanges(run, []datalog.RelID{relation}, nil), func(c *viz.Change) bool {
		given := slices.ContainsFunc(p.Facts, func(f datalog.Fact) bool { return f.Relation == relation && f.Time == c.Time })
		if stored && c.Time > 1 && !given && c.Kind == viz.Added {
			c.Time--
		}
		c.Text = terse(c.Text)
		crash, crashes := run.Scenario.CrashTime(c.Node)
		return !crashes || c.Time < crash
	})
}

// withKept adds the changes of the kept relations to a trace, and the nodes that they or the notes
// need. It makes the kept messages prominent.
func (e *editor) withKept(t viz.Trace) viz.Trace {
	t.Messages = edited(t.Messages, func(m *viz.Message) bool {
		m.Faint = m.Faint && !e.kept(m.Label)
		return true
	})
	var added []viz.Change
	var needed []string
	for _, c := range e.keptChanges() {
		marked := slices.ContainsFunc(t.Changes, func(m viz.Change) bool {
			return m.Node == c.Node && m.Kind == c.Kind && terse(m.Text) == c.Text && max(m.Time-c.Time, c.Time-m.Time) <= 1
		})
		if !marked && c.Time <= t.Last {
			added, needed = append(added, c), append(needed, c.Node)
		}
	}
	t.Changes = append(added, t.Changes...)
	for _, n := range e.Notes {
		needed = append(needed, n.Node)
	}
	if t.OmittedNodes > 0 && e.run != nil {
		nodes := edited(e.run.Nodes(), func(n *string) bool { return slices.Contains(t.Nodes, *n) || slices.Contains(needed, *n) })
		t.Nodes, t.OmittedNodes = nodes, t.OmittedNodes+len(t.Nodes)-len(nodes)
	}
	return t
}

// sliceWithKept adds the changes and messages of the kept relations to the boxes of a causal slice,
// up to the time of its violation.
func (e *editor) sliceWithKept(g *viz.Graph) {
	if e.run == nil || len(g.Roots) == 0 {
		return
	}
	last := g.Nodes[g.Roots[0]].Time
	add := func(node string, time int, tuple, line string) {
		if time > last {
			return
		}
		if n := stepBox(g, node, time); !strings.Contains(terse(n.Label), tuple) {
			addLine(n, line, viz.PremiseLine)
		}
	}
	for _, c := range e.keptChanges() {
		verb := "gains "
		if c.Kind == viz.Removed {
			verb = "loses "
		}
		add(c.Node, c.Time, c.Text, verb+c.Text)
	}
	type send struct {
		node, relation string
		time           int
	}
	shown := map[send]bool{} // whether the box had the relation's messages to begin with
	for _, m := range e.run.Messages() {
		s := send{m.From.Text(), e.run.Program().SourceName(m.Relation), m.Sent}
		if crash, crashes := e.run.Scenario.CrashTime(s.node); !e.kept(s.relation) || s.time > last || crashes && s.time >= crash {
			continue
		}
		if _, known := shown[s]; !known {
			shown[s] = strings.Contains(stepBox(g, s.node, s.time).Label, "sends "+s.relation+"(")
		}
		if tuple := terse(s.relation + "(" + datalog.FormatArgs(m.Args) + ")"); !shown[s] {
			add(s.node, s.time, tuple, "sends "+tuple)
		}
	}
}

// stepBox returns the box of a node and a round in a causal slice. If there is none, it adds one
// without edges, because the violation does not depend on it.
func stepBox(g *viz.Graph, node string, time int) *viz.GraphNode {
	i := slices.IndexFunc(g.Nodes, func(n viz.GraphNode) bool { return n.Kind == viz.Rule && n.Place == node && n.Time == time })
	if i >= 0 {
		return &g.Nodes[i]
	}
	if !slices.Contains(g.Places, node) {
		g.Places = append(g.Places, node)
	}
	g.Nodes = append(g.Nodes, viz.GraphNode{Kind: viz.Rule, Place: node, Time: time, Title: fmt.Sprintf("%s at time %d", node, time)})
	return &g.Nodes[len(g.Nodes)-1]
}

func addLine(n *viz.GraphNode, line string, role viz.LineRole) {
	if n.Label == "" {
		n.Label, n.Roles = line, []viz.LineRole{role}
		return
	}
	roles := make([]viz.LineRole, strings.Count(n.Label, "\n")+1)
	copy(roles, n.Roles)
	n.Label, n.Roles = n.Label+"\n"+line, append(roles, role)
}
