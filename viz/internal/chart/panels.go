package chart

import (
	"slices"

	"molly/viz/scene"
)

// Panel is one of several runs on the lifelines of a chart.
type Panel struct {
	Title  string
	Note   string // precedes the first round
	Faults string // of its run, for the web pages
	Marked bool
	Fails  bool // its run misses the goal
	// Last is the last round of its run.
	Last     int
	Messages []*Message
	Chips    []Chip
}

// panel draws a title across the chart, and the rounds of its run below it. Its lifelines begin anew, because
// the node that crashes in one run is up in the next.
func (c *chart) panel(p Panel) []scene.Item {
	fill, ink := c.Start, c.Ink
	if p.Marked {
		fill = c.Mark
	}
	if p.Fails {
		ink = c.Bad
	}
	top := c.bottom
	title := c.Wrap(p.Title, true, ink, c.W-0.6*c.Em, "")
	c.bottom += title.H + 0.5*c.Em
	shapes := []scene.Shape{
		scene.Rectangle(Box(0, top, c.W, c.bottom-top), 0).Filled(fill), Line(0, top, c.W, top, c.Pen(c.Ink, 0.5)),
	}
	items := []scene.Item{{
		Class: "panel", Title: p.Title, Data: Attributes("faults", p.Faults),
		Shapes: append(shapes, c.Text(title, 0.3*c.Em, top+0.27*c.Em)...),
	}}
	if p.Note != "" {
		note := c.Wrap(p.Note, false, c.Soft, c.W-0.6*c.Em, "")
		items = append(items, scene.Item{Class: "prefix", Title: p.Note, Shapes: c.Text(note, 0.3*c.Em, c.bottom+0.2*c.Em)})
		c.bottom += note.H + 0.35*c.Em
	}
	c.header, c.Last, c.Messages, c.Chips = c.bottom, p.Last, p.Messages, p.Chips
	c.flights, c.absences, c.lastLanding = nil, nil, 0
	c.bands, c.lines, c.boxes, c.late = nil, nil, nil, nil
	c.rounds()
	c.bottom += 0.25 * c.Em
	items = slices.Concat(items, c.bands, c.lifelines(), c.allLines(), c.boxes)
	c.earlier += len(items)
	return items
}
