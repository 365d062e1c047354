package chart

import (
	"cmp"
	"slices"

	"molly/viz/scene"
)

// barWidth is in units of the font size.
const barWidth = 0.4

// bar is an operation on its client's lifeline, from its call to its return.
type bar struct {
	call     Chip
	from, to float64 // to is 0 until the operation returns
	track    int     // overlapping operations of a client lie side by side
}

// noteOperation begins or ends a bar at a box.
func (c *chart) noteOperation(ch Chip, y float64) {
	if ch.Operation == 0 {
		return
	}
	if i := slices.IndexFunc(c.bars, func(b bar) bool { return b.call.Operation == ch.Operation }); i >= 0 {
		c.bars[i].to = y
		return
	}
	next := bar{call: ch, from: y}
	for slices.ContainsFunc(c.bars, func(b bar) bool { return b.call.Nodes[0] == ch.Nodes[0] && b.to == 0 && b.track == next.track }) {
		next.track++
	}
	c.bars = append(c.bars, next)
}

// openEarlierBars begins the operations that are open before the first drawn round.
func (c *chart) openEarlierBars() {
	for _, ch := range c.Chips {
		if ch.Time < c.Times[0] {
			c.noteOperation(ch, c.bottom)
		}
	}
	c.bars = slices.DeleteFunc(c.bars, func(b bar) bool { return b.to > 0 })
}

func (c *chart) drawBars() (items []scene.Item) {
	for _, b := range c.bars {
		width := barWidth * c.Em
		left := c.x(b.call.Nodes[0]) + width*(1.3*float64(b.track)-0.5)
		items = append(items, scene.Item{
			Class: "bar", Title: b.call.Text, Data: Attributes("node", b.call.Nodes[0]),
			Shapes: []scene.Shape{c.barShape(Box(left, b.from, width, cmp.Or(b.to, c.bottom)-b.from))},
		})
	}
	return items
}

func (c *chart) barShape(b scene.Box) scene.Shape {
	return scene.Rectangle(b, 0).Filled(c.Rule).Drawn(c.Pen(c.Soft, 0.4))
}
