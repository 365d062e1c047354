package chart

import (
	"math"
	"slices"

	"molly/viz/scene"
)

// heads draws the role and name of each node, and below them its initial state. It sets the height of
// the header.
func (c *chart) heads() (items []scene.Item) {
	tooWide := func(node string) bool {
		return c.Heads[node].Role != "" && c.Face.Width(c.Heads[node].Role+" "+node, c.Em, true) > c.lane-0.4*c.Em
	}
	stacked := slices.ContainsFunc(c.Nodes, tooWide) // the roles get a line of their own
	baseline := 1.1 * c.Em
	if stacked {
		baseline += 1.05 * c.Em
	}
	for _, node := range c.Nodes {
		items = append(items, c.name(node, baseline, stacked))
	}
	items = append(items, c.axisTitle(items, baseline)...)
	// The state of a node may be wider than its lane, so it is placed like the boxes of a round.
	c.top, c.bottom, c.placed = baseline+0.1*c.Em, baseline+0.25*c.Em, nil
	for row := 0; slices.ContainsFunc(c.Nodes, func(n string) bool { return row < len(c.Heads[n].State) }); row++ {
		items = append(items, c.startRow(row)...)
	}
	c.header = c.bottom + 0.2*c.Em
	return items
}

// axisTitle names the column of numbers. If the head of a node needs the room, the legend does.
func (c *chart) axisTitle(heads []scene.Item, baseline float64) []scene.Item {
	title := scene.Text{String: c.Axis, At: Point(0.3*c.Em, baseline), Size: c.Em, Colour: c.Soft}
	collides := func(s scene.Shape) bool {
		text := s.(scene.Text)
		return text.At.Y == baseline && text.Box(c.Face).X0 < title.Box(c.Face).X1+0.5*c.Em
	}
	if c.Axis == "" || len(heads) == 0 {
		return nil
	}
	if slices.ContainsFunc(heads[0].Shapes, collides) {
		c.Key = append([]string{"left column: " + c.Axis}, c.Key...)
		return nil
	}
	return []scene.Item{{Class: "axis", Shapes: []scene.Shape{title}}}
}

func (c *chart) name(node string, baseline float64, stacked bool) scene.Item {
	role, x := c.Heads[node].Role, c.x(node)
	label := scene.Text{String: node, At: Point(x, baseline), Anchor: scene.Middle, Size: c.Em, Bold: true, Colour: c.Ink}
	var shapes []scene.Shape
	if width := c.Face.Width(role, c.Em, false); role != "" && width <= c.lane-0.2*c.Em {
		text := scene.Text{String: role, At: Point(x, baseline-1.05*c.Em), Anchor: scene.Middle, Size: c.Em, Colour: c.Soft}
		if !stacked {
			gap := 0.3 * c.Em
			text.At = Point(x-(c.Face.Width(node, c.Em, true)+gap)/2, baseline)
			label.At.X += (width + gap) / 2
		}
		shapes = append(shapes, text)
	}
	return scene.Item{
		Class: "node", Title: node, Data: Attributes("node", node), Shapes: append(shapes, label),
		Node: &scene.Node{ID: "node " + node, Label: node, Box: label.Box(c.Face), Form: "plaintext"},
	}
}

// startRow draws one text of each node's initial state. Neighbors with an equal text share its box.
func (c *chart) startRow(row int) (items []scene.Item) {
	textOf := func(i int) string {
		if state := c.Heads[c.Nodes[i]].State; row < len(state) {
			return state[row]
		}
		return ""
	}
	for first, last := 0, 0; first < len(c.Nodes); first = last + 1 {
		last = first
		for last+1 < len(c.Nodes) && textOf(last+1) == textOf(first) {
			last++
		}
		if textOf(first) == "" {
			continue
		}
		left, right := c.x(c.Nodes[first]), c.x(c.Nodes[last])
		text := c.Wrap(textOf(first), false, c.Ink, right-left+c.lane-0.9*c.Em, "")
		w, h := math.Max(text.W+0.5*c.Em, right-left+1.4*c.Em), text.H+0.2*c.Em
		x := c.inside((left+right-w)/2, w)
		b := Box(x, c.place(Box(x, 0, w, h)), w, h)
		shapes := []scene.Shape{scene.Rectangle(b, 0.18*c.Em).Filled(c.Start)}
		items = append(items, scene.Item{
			Class: "start", Title: textOf(first), Data: Attributes("node", c.Nodes[first]),
			Shapes: append(shapes, c.Text(text, b.Centre().X-text.W/2, b.Y0+0.12*c.Em)...),
		})
	}
	return items
}
