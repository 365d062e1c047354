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
	return withNames(o, func(o Options) Figure { return drawOutline(summary, o) })
}

func drawOutline(summary *outline.Outline, o Options) Figure {
	c := newCanvas(summary.Story, o)
	words, steps := summary.Words(c.words), summary.Steps()
	violation := c.violation()
	if summary.Story.Stuck != nil && violation.Text == c.words.Violation() { // not the author's line
		violation.Text = words.Stuck()
	}
	script := chart.Script{Last: c.words.Run.EOT(), Footer: []chart.Paragraph{
		violation,
		{Class: "start", Text: c.line("initially", words.Initially()), Colour: c.Soft},
		{Class: "losses", Text: words.Losses(false), Colour: c.Soft},
	}}
	script.Loop.Start, script.Loop.Text = words.Loop()
	var rows []chart.Row
	for _, m := range slices.Concat(summary.Milestones, summary.LostRows()) {
		rows = append(rows, c.rowOf(m, words))
		if m.Deciding {
			script.MarkKey = "deciding step"
		}
	}
	slices.SortStableFunc(rows, func(a, b chart.Row) int { return a.Time - b.Time })
	for _, n := range c.remarks() {
		rows = withNote(rows, chart.Chip{
			Nodes: []string{c.words.Name(n.Node)}, Time: n.Time, Text: n.Text, Class: "note",
		})
	}
	rows = append(rows, c.turn(words)...)
	script.Nodes = c.namesIn(rows)
	total := len(rows)
	rows = slices.DeleteFunc(rows, func(r chart.Row) bool { return !c.Within(r.Time) })
	c.addKey(&script)
	picture := chart.DrawOutline(script, rows, c.Canvas.Options)
	picture.Uncut = o.Times != [2]int{} && len(rows) == total
	return Figure{Scene: picture, Steps: steps}
}

// turn returns the rows of the loop of a stuck run.
func (c *canvas) turn(words outline.Words) (rows []chart.Row) {
	end := c.words.Violated.Time
	for _, beat := range words.Turn() {
		r := chart.Row{Time: end, Label: beat.Label}
		if beat.Wait != nil {
			r = c.rowOf(beat.Wait, words)
		}
		for _, m := range beat.Messages {
			from, to := c.words.Name(m.From), c.words.Name(m.To())
			r.Messages = append(r.Messages, &chart.Message{
				From: from, To: to, Sent: end, Arrives: end + 1, Label: beat.Label, Tuple: c.tupleText(m.Tuple),
			})
		}
		r.Repeats = true
		rows = append(rows, r)
	}
	return rows
}

// namesIn returns the names of the nodes that some rows need, from left to right.
func (c *canvas) namesIn(rows []chart.Row) (names []string) {
	var used []string
	for _, r := range rows {
		used = append(used, r.Nodes...)
		for _, m := range r.Messages {
			used = append(used, m.From, m.To)
		}
	}
	var steps []*story.Step
	for _, node := range c.words.Run.Nodes() {
		if slices.Contains(used, c.words.Name(node)) {
			steps = append(steps, &story.Step{Node: node})
		}
	}
	for _, node := range c.nodesOf(steps) {
		names = append(names, c.words.Name(node))
	}
	return names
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
		Time: m.Time, Class: string(m.Kind), Marked: words.IsMarked(m), Tuples: c.tuplesOf(m.Steps),
		Label: words.Messages(m, true), Context: words.Context(m),
	}
	r.Faded = c.onlyInAttack(m.Steps)
	if m.Kind == outline.Loss {
		r.Label = words.LostMessages(m)
	} else {
		r.Text = words.Action(m)
	}
	if m.Conflict {
		r.Class = "change violating"
	} else if m.Kind == outline.State {
		r.Class = "change"
	} else if m.Kind == outline.Wait {
		r.Class = "remark"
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
