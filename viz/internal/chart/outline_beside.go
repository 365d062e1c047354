package chart

import (
	"slices"

	"molly/viz/scene"
)

// narrowLanes moves the lifelines to the left, and reports whether that leaves room for the words.
func (c *outline) narrowLanes() bool {
	lane := max(1.5*c.Em, c.Face.WidthOf(c.Nodes, c.Em, true)+0.3*c.Em)
	room := c.W - c.gutter - lane*float64(len(c.Nodes)) - 1.2*c.Em
	for _, chip := range c.Chips {
		if room < 0.45*c.W || c.Wrap(chip.Text, true, c.Ink, room, "").W > room {
			return false
		}
	}
	c.lane = lane
	return true
}

// rowBesideLifelines draws a mark on each lifeline of a row, and its words to the right of all
// lifelines. It returns the level of the marks.
func (c *outline) rowBesideLifelines(r Row) float64 {
	left, right := c.gutter+c.lane*float64(len(c.Nodes))+0.2*c.Em, c.W-0.2*c.Em
	top := c.bottom
	level := top + 0.65*c.Em
	last, on := Box(left-0.2*c.Em, top, 0, 0), ""
	if r.Text != "" {
		text, w, h := c.wrapBox(r, c.numberOf(r), right-left)
		last, on = Box(left, top, w, h), c.word("on\u00a0", "←\u00a0")
		c.box(r, r.Nodes, nil, text, last)
	}
	c.bottom = max(last.Y1, level+c.deepest(r.remote())+0.4*c.Em)
	textBottom := last.Y1
	last.Y0 += 0.17 * c.Em
	write := func(prefix, words string, ink scene.Colour, tuples ...string) {
		if words == "" {
			return
		}
		text := c.Wrap(prefix+words, false, ink, right-left-0.3*c.Em, "")
		last = Box(last.X1+0.5*c.Em, last.Y0, text.W, text.H)
		if last.X1 > right {
			last = Box(left+0.3*c.Em, textBottom+0.15*c.Em, text.W, text.H)
		}
		c.label(text, last.X0, last.Y0, false, nil, tuples...)
		textBottom = max(textBottom, last.Y1)
	}
	write(on, r.Label, c.inkOf(r.Messages...), factsOf(r.Messages...)...)
	write("", r.Context, c.Soft)
	c.bottom = max(c.bottom, textBottom)
	c.marks(r, level, left)
	return level
}

// marks draws the nodes and the arrows of a row, and a leader to its box.
func (c *outline) marks(r Row, level, boxLeft float64) {
	radius := 0.33 * c.Em
	fill, _, ink := c.lookOf(r)
	remote := r.remote()
	leaderStart := boxLeft
	for _, node := range r.Nodes {
		leaderStart = min(leaderStart, c.x(node))
		y := level
		if k := slices.IndexFunc(remote, func(m *Message) bool { return m.To == node }); k >= 0 {
			y += c.depth(remote[k], remote)
		}
		mark := scene.Rectangle(scene.Around(Point(c.x(node), y), 2*radius, 2*radius), 0.1*c.Em)
		c.boxes = append(c.boxes, scene.Item{
			Class: "mark", Data: Attributes("node", node),
			Shapes: []scene.Shape{mark.Filled(fill).Drawn(c.Pen(ink, 0.6))},
		})
	}
	for _, m := range remote {
		from, to, y := c.x(m.From), c.x(m.To), level+c.depth(m, remote)
		leaderStart = min(leaderStart, to)
		if !m.Lost && r.Text != "" {
			to = min(max(from, to-radius), to+radius)
		}
		c.arrow(m, Point(from, y), Point(to, y))
	}
	leader := Line(leaderStart, level, boxLeft, level, c.Pen(c.Rule, 0.4, 0.5, 1.2))
	c.late = append(c.late, scene.Item{Class: "leader", Shapes: []scene.Shape{leader}})
}
