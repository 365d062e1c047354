package view

import (
	"fmt"
	"slices"
	"strings"

	"molly/internal/base/numeral"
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
	compact bool // drop idle nodes and the invariant's tuples that hold
	folded  bool // fold the messages that the outline does not show
}

// details are tried in order until the figure fits a column. Each has the deciding steps.
var details = []detail{
	{tuples: 30, context: true}, {tuples: 30}, {tuples: 30, compact: true}, {tuples: 20, compact: true},
	{tuples: 20, compact: true, folded: true}, {tuples: 12, compact: true}, {tuples: 12, compact: true, folded: true},
	{tuples: 6, compact: true, folded: true}, {tuples: 1, compact: true, folded: true},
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
	fitsWidth := func(picture *scene.Scene) bool { return picture.W <= o.Width+0.01 }
	for _, d := range details {
		d.context = d.context && !o.Strong
		t := f.counterexample(s, last, d)
		if faint := len(edited(t.Messages, func(m *viz.Message) bool { return m.Faint })); o.Width > 0 &&
			d.context && !s.AllMessages && faint > max(3, len(t.Messages)/4) {
			continue // in a column, that much context would bury the slice
		}
		picture := lamport.Draw(f.trace(t), o)
		if o.Height <= 0 || s.AllMessages || (o.Width <= 0 || fitsWidth(picture)) && picture.H <= o.Height {
			return picture
		}
		if best == nil || picture.W < best.W-0.01 || picture.W <= best.W+0.01 && picture.H < best.H {
			best = picture
		}
	}
	return best
}

// counterexample returns the trace up to a round, in some detail.
func (f *focus) counterexample(s Subject, last int, d detail) viz.Trace {
	p := f.run.Program()
	outline := f.summary.Outline(provenance.OutlineOptions{
		Lines: d.tuples, Tuples: d.tuples, Tuple: f.label, Hide: f.hiddenIn(p), Keep: f.keptIn(p), AllMessages: !d.folded,
	})
	t, omitted := f.relevant(last, d, outline)
	if s.AllMessages {
		t, omitted = f.whole, nil
		f.distinguish(t.Messages, f.sent)
	}
	t.Inputs = edited(t.Inputs, func(in *viz.Input) bool { in.Text = terse(in.Text); return true })
	t = until(t, last)
	t.Changes = edited(t.Changes, func(c *viz.Change) bool { c.Text = terse(c.Text); return true })
	if s.Show == nil {
		t.Changes = f.changes(outline)
	}
	for _, fold := range outline.Folds {
		if s.Show == nil || fold.Messages > 0 {
			t.Folds = append(t.Folds, viz.Fold{First: fold.First, Last: fold.Last, Text: fold.Text, Messages: fold.Messages})
		}
	}
	t = f.foldUnrelated(t, omitted)
	if d.compact && !s.AllMessages {
		t = f.compacted(t, outline)
	}
	if cells := f.unmarked(t.Changes); s.Show == nil && cells != nil {
		t.Outcomes = append(slices.Clip(t.Outcomes), viz.Outcome{Name: map[bool]string{false: "why"}[f.neutral], Cells: cells})
	}
	return t
}

// foldUnrelated folds the rounds that have omitted messages and no drawn event, because a diagram
// would mark them as idle.
func (f *focus) foldUnrelated(t viz.Trace, omitted []viz.Message) viz.Trace {
	busy := busyTimes(t)
	for first := t.First; first <= t.Last; first++ {
		last := first - 1
		for last < t.Last && !busy[last+1] {
			last++
		}
		var labels []string
		for _, m := range omitted {
			if first <= m.Sent && m.Sent <= last {
				labels = append(labels, m.Label)
			}
		}
		if count := len(labels); count > 0 && last-first >= t.Quiet {
			slices.Sort(labels)
			text := numeral.And(slices.Compact(labels))
			if !f.summary.Insufficient {
				text += " (not needed)"
			}
			t.Folds, t.Omitted = append(t.Folds, viz.Fold{First: first, Last: last, Text: text, Messages: count}), t.Omitted-count
		}
		first = max(first, last)
	}
	slices.SortFunc(t.Folds, func(a, b viz.Fold) int { return a.First - b.First })
	return t
}

// busyTimes marks the times that have a drawn event or lie in a fold.
func busyTimes(t viz.Trace) map[int]bool {
	busy := map[int]bool{}
	for _, m := range t.Messages {
		busy[m.Sent] = true
		busy[m.Arrives] = busy[m.Arrives] || !m.Lost
	}
	for _, c := range t.Changes {
		busy[c.Time] = true
	}
	for _, in := range t.Inputs {
		busy[in.Time] = true
	}
	for _, c := range t.Crashes {
		busy[c.Time] = true
	}
	for _, o := range slices.Concat(t.Outages, t.Pauses) {
		busy[o.From], busy[o.Until] = true, true
	}
	for _, fold := range t.Folds {
		for time := fold.First; time <= fold.Last; time++ {
			busy[time] = true
		}
	}
	return busy
}

// compacted drops the nodes without events and the invariant's tuples that hold.
func (f *focus) compacted(t viz.Trace, outline *provenance.Outline) viz.Trace {
	t.Outcomes = edited(t.Outcomes, func(o *viz.Outcome) bool {
		o.Cells = mergeCells(edited(o.Cells, func(c *viz.Cell) bool { return c.Missing }))
		return o.Cells != nil
	})
	active := slices.Clone(f.Order)
	for _, m := range t.Messages {
		active = append(active, m.From, m.To)
	}
	for _, fold := range outline.Folds {
		for _, i := range fold.Steps {
			active = append(active, f.summary.Steps[i].Node)
		}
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
