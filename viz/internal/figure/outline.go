package figure

import (
	"slices"
	"strings"

	"molly/failure"
	"molly/internal/explain/outline"
	"molly/internal/explain/story"
	"molly/viz/internal/chart"
)

// Outline draws a row for each milestone, with an arrow for each message that it cites.
func Outline(summary *outline.Outline, o Options) Figure {
	c := newCanvas(summary.Story, o)
	words, steps := summary.Words(c.words), summary.Steps()
	violation := c.violation()
	if summary.Story.Stuck != nil && violation.Text == c.words.Violation() { // not the author's line
		violation.Text = words.Stuck()
	}
	script := chart.Script{Last: c.words.Run.EOT(), Footer: []chart.Paragraph{
		violation,
		{Class: "loop", Text: strings.Join(words.Repeats(), "; "), Colour: c.Ink},
		{Class: "tested", Text: words.Tested(), Colour: c.Soft},
		{Class: "start", Text: c.line("initially", words.Initially()), Colour: c.Soft},
		{Class: "inputs", Text: words.OtherInputs(), Colour: c.Soft},
		{Class: "losses", Text: words.Losses(), Colour: c.Soft},
	}}
	if _, replaced := c.Lines["columns"]; replaced {
		script.Footer = append(script.Footer, c.columns(steps))
	} else {
		script.Key = words.Columns()
	}
	var rows []chart.Row
	var drawn []*story.Step
	for _, m := range summary.Rows() {
		rows = append(rows, c.rowOf(m, words))
		drawn = slices.Concat(drawn, m.Messages, m.Lost)
		for _, node := range m.Nodes {
			drawn = append(drawn, &story.Step{Node: node})
		}
		if m.Deciding {
			script.MarkKey = "deciding step"
		}
	}
	slices.SortStableFunc(rows, func(a, b chart.Row) int { return a.Time - b.Time })
	for _, node := range c.nodesOf(drawn) {
		script.Nodes = append(script.Nodes, c.words.Name(node))
	}
	for _, n := range c.remarks() {
		rows = withNote(rows, chart.Chip{
			Nodes: []string{c.words.Name(n.Node)}, Time: n.Time, Text: n.Text, Class: "note",
		})
	}
	rows = slices.DeleteFunc(rows, func(r chart.Row) bool { return !c.Within(r.Time) })
	return Figure{Scene: chart.DrawOutline(script, rows, c.Canvas.Options), Steps: steps}
}

// withNote inserts a note after the marked or the last row of its node and round, or else at the end
// of its round.
func withNote(rows []chart.Row, note chart.Chip) []chart.Row {
	at, found := 0, false
	for i, r := range rows {
		own := r.Time == note.Time && slices.Contains(r.Nodes, note.Nodes[0])
		if own || (!found && r.Time <= note.Time) {
			at, found = i+1, own
		}
		if own && r.Marked {
			break
		}
	}
	return slices.Insert(rows, at, chart.Row{Chip: note})
}

func (c *canvas) rowOf(m *outline.Milestone, words outline.Words) chart.Row {
	r := chart.Row{
		Chip:  chart.Chip{Time: m.Time, Text: words.Action(m), Class: string(m.Kind), Marked: words.IsMarked(m)},
		Label: words.Messages(m, true), Context: words.Context(m),
	}
	if m.Conflict {
		r.Class = "change violating"
	} else if m.Kind == outline.State {
		r.Class = "change"
	} else if m.Kind == outline.Wait {
		r.Class, r.Text = "remark", "!\u00a0"+r.Text
	}
	for _, node := range m.Nodes {
		if node != "" {
			r.Nodes = append(r.Nodes, c.words.Name(node))
		}
	}
	for _, s := range m.Steps {
		r.Faults = strings.TrimSpace(r.Faults + " " + failure.Names(s.Faults))
		r.Until = max(r.Until, words.End(s))
		if outline.Stops(s) {
			r.Absence = absenceOf(s.Faults[0])
		}
	}
	for _, s := range words.Arrows(m) {
		r.Messages = append(r.Messages, c.messageOf(s))
	}
	return r
}
