package view

import (
	"fmt"
	"slices"
	"strings"

	"molly/provenance"
	"molly/viz"
	"molly/viz/lamport"
	"molly/viz/scene"
)

// columnHeight is the height, in points, that a counterexample with a given width should not exceed.
const columnHeight = 150 * 72 / 25.4

// detail selects how much of a counterexample is drawn.
type detail struct {
	tuples  int  // the budget of the outline that supplies the state changes
	context bool // draw messages outside the slice, faintly
	// compact drops idle nodes, a node's share of its own broadcast, constant arguments, and the
	// invariant's tuples that hold.
	compact  bool
	outlined bool // draw only the messages of the outline
}

// details are tried in order until the figure fits a column.
var details = []detail{
	{tuples: 22, context: true}, {tuples: 22}, {tuples: 22, compact: true}, {tuples: 16, compact: true},
	{tuples: 16, compact: true, outlined: true}, {tuples: 10, compact: true}, {tuples: 10, compact: true, outlined: true},
	{tuples: 1, compact: true, outlined: true},
}

// counterexample draws a violating run up to its conflict.
func (s Subject) counterexample(f *focus, o lamport.Options) (best *scene.Scene) {
	last := f.whole.Last
	if !o.Every && o.Times == [2]int{} {
		last = f.conflictTime()
	}
	if o.Width > 0 && o.Height == 0 {
		o.Height = columnHeight
	}
	f.neutral = o.Neutral
	// Numbered labels are hard to read, so any figure without them is better.
	legible := func(picture *scene.Scene) bool {
		return picture.W <= o.Width+0.01 && !slices.ContainsFunc(picture.Items, func(it scene.Item) bool { return it.Class == "legend" })
	}
	for _, d := range details {
		d.context = d.context && !o.Strong
		outline := f.summary.Outline(provenance.OutlineOptions{
			Lines: d.tuples, Tuples: d.tuples, Tuple: f.label, Hide: f.hiddenIn(f.run.Program()),
		})
		t := f.relevant(last, d, outline)
		if faint := len(edited(t.Messages, func(m *viz.Message) bool { return m.Faint })); o.Width > 0 &&
			d.context && !s.AllMessages && faint > max(3, len(t.Messages)/4) {
			continue // in a column, that much context would bury the slice
		}
		if s.AllMessages {
			t = f.whole
			f.distinguish(t.Messages, f.sent, false)
		}
		t.Inputs = edited(t.Inputs, func(in *viz.Input) bool { in.Text = terse(in.Text); return true })
		t = until(t, last)
		t.Changes = edited(t.Changes, func(c *viz.Change) bool { c.Text = terse(c.Text); return true })
		if s.Show == nil {
			t.Changes = f.changes(outline)
		}
		if d.compact && !s.AllMessages {
			t = f.compacted(t)
		}
		if cells := f.unmarked(t.Changes); s.Show == nil && cells != nil {
			t.Outcomes = append(slices.Clip(t.Outcomes), viz.Outcome{Name: map[bool]string{false: "why"}[o.Neutral], Cells: cells})
		}
		picture := lamport.Draw(f.trace(t), o)
		if o.Width <= 0 || s.AllMessages || legible(picture) && picture.H <= o.Height {
			return picture
		}
		if best == nil || !legible(best) && (legible(picture) || picture.W < best.W) || legible(picture) && picture.H < best.H {
			best = picture
		}
	}
	return best
}

// compacted drops the nodes without events and the invariant's tuples that hold.
func (f *focus) compacted(t viz.Trace) viz.Trace {
	t.Outcomes = edited(t.Outcomes, func(o *viz.Outcome) bool {
		o.Cells = mergeCells(edited(o.Cells, func(c *viz.Cell) bool { return c.Missing }))
		return o.Cells != nil
	})
	active := slices.Clone(f.Order)
	for _, m := range t.Messages {
		active = append(active, m.From, m.To)
	}
	for _, o := range t.Outcomes {
		for _, c := range o.Cells {
			active = append(active, c.Node)
		}
	}
	for _, c := range t.Changes {
		active = append(active, c.Node)
	}
	for _, in := range t.Inputs {
		active = append(active, in.Node)
	}
	for _, n := range f.Notes {
		active = append(active, n.Node)
	}
	for _, fault := range f.run.Scenario {
		active = append(active, fault.Node, fault.To)
	}
	if nodes := edited(t.Nodes, func(n *string) bool { return slices.Contains(active, *n) }); nodes != nil {
		t.OmittedNodes, t.Nodes = len(t.Nodes)-len(nodes), nodes
	}
	return t
}

// mergeCells replaces equal cells under several nodes with one, because their widths add up.
func mergeCells(cells []viz.Cell) []viz.Cell {
	nodes := map[string][]string{}
	for _, c := range cells {
		if c.Node != "" {
			nodes[c.Text] = append(nodes[c.Text], c.Node)
		}
	}
	return edited(cells, func(c *viz.Cell) bool {
		at, node := nodes[c.Text], c.Node
		if len(at) < 2 || node == "" {
			return true
		}
		c.Node, c.Text = "", c.Text+" ("+strings.Join(at, ", ")+")"
		return node == at[0]
	})
}

// conflictTime returns the last round to draw: that of the first violation of never, or else EOT.
func (f *focus) conflictTime() int {
	violated := f.summary.Violated
	if violated.Relation != f.run.Program().Never {
		return f.whole.Last
	}
	last := max(violated.Time, 2)
	for _, n := range f.Notes {
		last = max(last, n.Time)
	}
	return min(last, f.whole.Last)
}

// until cuts a trace off after a round, and keeps the violations up to that round.
func until(t viz.Trace, last int) viz.Trace {
	outcomes := t.Outcomes
	if last >= t.Last {
		return t
	}
	t = t.Window(t.First, last)
	t.Unfinished = true
	t.Outcomes = edited(outcomes, func(o *viz.Outcome) bool {
		o.Cells = edited(o.Cells, func(c *viz.Cell) bool {
			time := 0
			if i := strings.LastIndex(c.Text, violatedAt); i >= 0 {
				fmt.Sscan(c.Text[i+len(violatedAt):], &time)
			}
			return c.Missing && 0 < time && time <= last
		})
		return o.Cells != nil
	})
	return t
}
