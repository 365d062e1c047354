package chart

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"molly/viz/scene"
)

// plan is one way to draw a row on the lifelines. Its arrows run at level 0.
type plan struct {
	text           Block
	boxes          []scene.Box // one for each node, or one for all
	arrows         []scene.Box // the room that they take
	label, context remark
	penalty        float64 // for a layout that is harder to read, as a height
}

// remark is a text with its position. It is absent if it has no lines.
type remark struct {
	text Block
	box  scene.Box
}

func (p plan) parts() []scene.Box {
	parts := slices.Concat(p.boxes, p.arrows)
	for _, r := range []remark{p.label, p.context} {
		if r.text.Lines != nil {
			parts = append(parts, r.box)
		}
	}
	return parts
}

// rowOnLifelines draws the shortest plan of a row, and returns the level of its boxes.
func (c *outline) rowOnLifelines(r Row) float64 {
	if r.Text == "" {
		return c.arrowsOnLifelines(r)
	}
	number := c.numberOf(r)
	var plans []plan
	for _, p := range append(c.sidewaysPlans(r, number), c.downwardPlan(r, number)) {
		plans = append(plans, c.withContext(p, r.Context)...)
	}
	cost := func(p plan) float64 { // a wrapped text counts again, because it is harder to read
		return extent(p.parts()...).Height() + p.label.text.H + p.context.text.H + p.penalty
	}
	p := slices.MinFunc(plans, func(a, b plan) int { return cmp.Compare(cost(a), cost(b)) })
	all := extent(p.parts()...)
	y := c.bottom - all.Y0
	c.bottom += all.Height()
	lowered := func(b scene.Box) scene.Box { return Box(b.X0, b.Y0+y, b.Width(), b.Height()) }
	for i, b := range p.boxes {
		nodes := r.Nodes
		if len(p.boxes) > 1 {
			nodes = nodes[i : i+1]
		}
		c.box(r, nodes, c.toAnchor(r, nodes, b), p.text, lowered(b))
	}
	write := func(words remark, tuples ...string) {
		if words.text.Lines != nil {
			c.label(words.text, words.box.X0, words.box.Y0+y, false, nil, tuples...)
		}
	}
	write(p.label, factsOf(r.Messages...)...)
	write(p.context)
	box := lowered(p.boxes[0])
	c.arrowsTo(box, r, y)
	return box.Centre().Y
}

// toAnchor returns those nodes of a box that neither its position nor an arrow from above makes clear.
func (c *outline) toAnchor(r Row, nodes []string, b scene.Box) []string {
	hasArrowsAbove := r.remote() != nil && b.Y0 > 0
	return slices.DeleteFunc(slices.Clone(nodes), func(node string) bool {
		arrives := func(m *Message) bool { return m.To == node && !m.Lost }
		return c.hasClearOwner(b, c.x(node)) || (hasArrowsAbove && slices.ContainsFunc(r.Messages, arrives))
	})
}

// arrowsOnLifelines draws a row without a box, and returns the level of its arrows.
func (c *outline) arrowsOnLifelines(r Row) float64 {
	room := extent(c.arrowRoom(r)...)
	label := c.labelAbove(r, room.Centre().X, -0.35*c.Em)
	y := c.bottom - label.box.Y0
	c.bottom = y + room.Y1 + 0.25*c.Em // the number of the round is taller than an arrow
	c.label(label.text, label.box.X0, label.box.Y0+y, false, nil, factsOf(r.Messages...)...)
	for _, m := range r.remote() {
		level := y + c.depth(m, r.Messages)
		c.arrow(m, Point(c.x(m.From), level), Point(c.x(m.To), level))
	}
	return y
}

// arrowsTo draws the messages of a row at a level, which is that of its box or above it.
func (c *outline) arrowsTo(box scene.Box, r Row, y float64) {
	for _, m := range r.remote() {
		level := y + c.depth(m, r.Messages)
		from, to := Point(c.x(m.From), level), Point(c.x(m.To), level)
		switch {
		case m.Lost:
			c.arrow(m, from, to)
		case y < box.Y0:
			c.arrow(m, from, to, Point(to.X, box.Y0))
		default:
			c.arrow(m, from, Point(min(max(from.X, box.X0), box.X1), y))
		}
	}
	for _, m := range r.Messages {
		if m.From == m.To && y < box.Y0 && r.remote() != nil {
			c.arrow(m, Point(c.x(m.From), y), Point(c.x(m.To), box.Y0))
		}
	}
}

// extent returns the smallest box around some boxes.
func extent(boxes ...scene.Box) scene.Box {
	all := boxes[0]
	for _, b := range boxes {
		all = scene.Box{X0: min(all.X0, b.X0), Y0: min(all.Y0, b.Y0), X1: max(all.X1, b.X1), Y1: max(all.Y1, b.Y1)}
	}
	return all
}

// arrowRoom returns the room for the horizontal part of each arrow of a row.
func (c *outline) arrowRoom(r Row) (list []scene.Box) {
	for _, m := range r.remote() {
		from, to := c.x(m.From), c.x(m.To)
		list = append(list, Box(min(from, to), 0, math.Abs(to-from), c.depth(m, r.Messages)).Grown(0.25*c.Em))
	}
	return list
}

func (c *outline) rightEdge() float64 { return c.W - 0.2*c.Em }

// centered returns the left edge of something that is as close to a middle as two bounds allow.
func centered(middle, width, left, right float64) float64 {
	return max(left, min(middle-width/2, right-width))
}

// sidewaysPlans returns the plans in which the arrows enter the sides of a single box.
func (c *outline) sidewaysPlans(r Row, number string) (plans []plan) {
	if len(r.Nodes) != 1 || c.deepest(r.Messages) > 0 {
		return nil
	}
	x := c.x(r.Nodes[0])
	left, right := max(c.gutter, x-c.lane+0.6*c.Em), min(c.rightEdge(), x+c.lane-0.6*c.Em)
	for _, m := range r.remote() {
		from := c.x(m.From)
		touches := min(from, c.x(m.To)) <= x && x <= max(from, c.x(m.To))
		if m.Lost && touches { // it would seem to leave the box
			return nil
		}
		if from < x {
			left = max(left, from+2*c.Em)
		} else if from > x {
			right = min(right, from-2*c.Em)
		}
	}
	text, w, h := c.wrapBox(r, number, right-left)
	if w > right-left {
		return nil
	}
	box := Box(centered(x, w, left, right), -h/2, w, h)
	p := plan{text: text, boxes: []scene.Box{box}, arrows: c.arrowRoom(r), penalty: (text.H - c.Em) / 2}
	if r.Label == "" {
		return []plan{p}
	}
	if p.arrows != nil {
		gap := 0.1 * c.Em
		if !c.hasClearOwner(box, x) {
			gap += anchorSize * c.Em
		}
		p.label = c.labelAbove(r, extent(p.arrows...).Centre().X, box.Y0-gap)
		plans = append(plans, p)
	}
	for _, label := range c.beside(box, r.Label, c.inkOf(r.Messages...)) {
		// The label must not seem to belong to only some of the arrows.
		arrivesOn := func(left bool) bool {
			return slices.ContainsFunc(r.remote(), func(m *Message) bool { return !m.Lost && (c.x(m.From) < x) == left })
		}
		if isLeft := label.box.X0 < x; arrivesOn(isLeft) && !arrivesOn(!isLeft) {
			label.box = Box(label.box.X0, -0.3*c.Em-label.text.H, label.text.W, label.text.H)
		} else if p.arrows != nil {
			continue
		}
		p.label = label
		plans = append(plans, p)
	}
	return plans
}

// beside returns a text to the right and to the left of a box, if it fits there in a few lines.
func (c *outline) beside(box scene.Box, words string, ink scene.Colour) (list []remark) {
	const mostLines = 3
	gap := 0.6 * c.Em
	for _, side := range [][2]float64{{box.X1 + gap, c.rightEdge()}, {c.gutter, box.X0 - gap}} {
		room := side[1] - side[0]
		text := c.Wrap(words, false, ink, max(room, narrowestLane*c.Em), "")
		if text.W <= room && len(text.Lines) <= mostLines {
			x := centered(box.Centre().X, text.W, side[0], side[1])
			list = append(list, remark{text, Box(x, box.Centre().Y-text.H/2, text.W, text.H)})
		}
	}
	return list
}

// downwardPlan returns the plan in which the arrows enter the boxes from above. It always fits.
func (c *outline) downwardPlan(r Row, number string) plan {
	p := plan{arrows: c.arrowRoom(r), penalty: 0.5 * c.Em}
	top := -0.1 * c.Em
	if p.arrows != nil {
		top = 0.95*c.Em + c.deepest(r.Messages)
	}
	p.text, p.boxes = c.boxesAt(r, number, top)
	if r.Label != "" {
		under := p.arrows
		if under == nil {
			under = p.boxes
		}
		p.label = c.labelAbove(r, extent(under...).Centre().X, -0.35*c.Em)
	}
	return p
}

func (c *outline) labelAbove(r Row, middle, bottom float64) remark {
	text := c.Wrap(r.Label, false, c.inkOf(r.Messages...), c.room(), "")
	x := centered(middle, text.W, c.gutter, c.rightEdge())
	return remark{text, Box(x, bottom-text.H, text.W, text.H)}
}

// boxesAt returns a box on each lifeline of a row. If its text is too wide for that, one box spans the
// lifelines, and names its nodes unless they are neighbors.
func (c *outline) boxesAt(r Row, number string, top float64) (text Block, boxes []scene.Box) {
	first, last := c.W/2, c.W/2
	var xs []float64
	for _, node := range r.Nodes {
		xs = append(xs, c.x(node))
		first, last = slices.Min(xs), slices.Max(xs)
	}
	areNeighbors := last-first < c.lane*(float64(len(xs))-0.5) || xs == nil
	text, w, h := c.wrapBox(r, number, c.lane-0.4*c.Em)
	if len(xs) > 1 && w <= c.lane-0.4*c.Em && (len(text.Lines) == 1 || !areNeighbors) {
		for _, x := range xs {
			boxes = append(boxes, Box(x-w/2, top, w, h))
		}
		return text, boxes
	}
	if !areNeighbors {
		r.Text = strings.Join(r.Nodes, ", ") + ": " + r.Text
	}
	text, w, h = c.wrapBox(r, number, min(c.room(), last-first+max(1.4*c.lane, widestBox*c.W)))
	w = max(w, last-first+1.6*c.Em)
	return text, []scene.Box{Box(centered((first+last)/2, w, c.gutter, c.rightEdge()), top, w, h)}
}

// withContext returns a plan with each free position for its context.
func (c *outline) withContext(p plan, context string) (plans []plan) {
	if context == "" {
		return []plan{p}
	}
	boxes, taken := extent(p.boxes...), p.parts()
	positions := c.beside(boxes, context, c.Soft)
	for _, underArrow := range slices.Clone(positions) {
		underArrow.box = Box(underArrow.box.X0, 0.3*c.Em, underArrow.text.W, underArrow.text.H)
		positions = append(positions, underArrow)
	}
	text := c.Wrap(context, false, c.Soft, c.room(), "")
	x := centered(boxes.Centre().X, text.W, c.gutter, c.rightEdge())
	positions = append(positions, remark{text, Box(x, extent(taken...).Y1+0.15*c.Em, text.W, text.H)})
	for _, position := range positions {
		if !slices.ContainsFunc(taken, position.box.Overlaps) {
			p.context = position
			plans = append(plans, p)
		}
	}
	return plans
}
