package lineage

import (
	"slices"
	"strconv"
	"strings"

	"molly/viz"
	"molly/viz/internal/caption"
	"molly/viz/scene"
)

var edgeNames = [...]string{
	viz.StateEdge: "state", viz.MessageEdge: "message", viz.LateEdge: "late or duplicate message",
	viz.FaultEdge: "effect of a fault", viz.IndirectEdge: "omitted steps",
}

func (d *sliceDiagram) paint() *scene.Scene {
	s := &scene.Scene{Title: d.Title, Face: d.face, W: max(d.Width, d.Width-d.room()+d.layout.W)}
	captions := caption.New(d.Style, d.face, d.size, s.W)
	title, top := captions.Heading(d.Title)
	top += 0.9 * d.size
	s.Items = append(title, scene.Moved(d.bands(s.W), 0, top)...)

	var items []scene.Item
	for i, e := range d.edges {
		route, pen := d.layout.Routes[i], d.edgePen(d.kinds[i])
		tail, tip := start(route)
		items = append(items, scene.Item{
			Class:  "edge " + strings.Fields(edgeNames[d.kinds[i]])[0],
			Shapes: []scene.Shape{route.Drawn(pen), scene.Arrowhead(tail, tip, 0.5*d.size).Filled(pen.Colour)},
			Data:   []scene.Attribute{{Name: "from", Value: id(e.To)}, {Name: "to", Value: id(e.From)}},
			Edge:   &scene.Edge{From: id(e.From), To: id(e.To), Route: route, Style: pen, Back: true},
		})
	}
	for i := range d.Nodes {
		items = append(items, d.box(i))
	}
	s.Items = append(s.Items, scene.Moved(items, d.axis()+max(0, d.room()-d.layout.W)/2, top)...)
	s.H = top + d.layout.H + 0.9*d.size

	var entries []caption.Entry
	for kind, name := range edgeNames {
		if slices.Contains(d.kinds, viz.EdgeKind(kind)) {
			line := scene.Polyline(scene.Point{X: -0.9 * d.size}, scene.Point{X: 0.9 * d.size})
			entries = append(entries, caption.Entry{Text: name, Sample: []scene.Shape{line.Drawn(d.edgePen(viz.EdgeKind(kind)))}})
		}
	}
	legend, height := captions.Legend(entries)
	s.Items, s.H = append(s.Items, scene.Moved(legend, 0, s.H)...), s.H+height
	return s
}

func (d *sliceDiagram) edgePen(kind viz.EdgeKind) scene.Pen {
	return [...]scene.Pen{
		viz.StateEdge:    {Colour: d.palette.Soft, Width: 0.6},
		viz.MessageEdge:  {Colour: d.palette.Ink, Width: 0.7, Dash: []float64{2.4, 1.3}},
		viz.LateEdge:     {Colour: d.palette.Late, Width: 1.2, Dash: []float64{3.2, 1.3}},
		viz.FaultEdge:    {Colour: d.palette.Lost, Width: 1.1},
		viz.IndirectEdge: {Colour: d.palette.Soft, Width: 0.8, Dash: []float64{0.8, 1.6}},
	}[kind]
}

// bands draws the time axis, and shades every other time.
func (d *sliceDiagram) bands(width float64) (items []scene.Item) {
	node := func(row int) *viz.GraphNode { return &d.Nodes[d.rows[row][0]] }
	spans := d.layout.Layers
	for first, last := 0, 0; first < len(d.rows); first = last + 1 {
		for last = first; last+1 < len(d.rows) && node(last+1).Time == node(first).Time; {
			last++
		}
		box := scene.Box{X0: 0.3 * d.size, Y0: -0.5 * d.size, X1: width - 0.3*d.size, Y1: d.layout.H + 0.5*d.size}
		if first > 0 {
			box.Y0 = (spans[first-1].High + spans[first].Low) / 2
		}
		if last+1 < len(spans) {
			box.Y1 = (spans[last].High + spans[last+1].Low) / 2
		}
		time := strconv.Itoa(node(first).Time)
		item := scene.Item{Class: "time", Data: []scene.Attribute{{Name: "time", Value: time}}}
		if len(items)%2 == 0 {
			item.Shapes = append(item.Shapes, scene.Rectangle(box, 0).Filled(d.palette.Band))
		}
		label := scene.Text{String: time, Anchor: scene.Middle, Size: d.size, Colour: d.palette.Soft}
		label.At = scene.Point{X: d.axis() / 2, Y: box.Centre().Y + 0.32*d.size}
		item.Shapes = append(item.Shapes, label)
		if first == 0 {
			label.String, label.At.Y = "time", label.At.Y-scene.Leading*d.size
			item.Shapes = append(item.Shapes, label)
		}
		items = append(items, item)
	}
	return items
}

func (d *sliceDiagram) box(i int) scene.Item {
	n, b := &d.Nodes[i], d.layout.Boxes[i]
	pen, fill, radius := scene.Pen{Colour: d.palette.Soft, Width: 0.5}, scene.White, 0.15*d.size
	class, form := "step", "box"
	if n.Kind == viz.Goal {
		pen, radius, class, form = scene.Pen{Colour: d.palette.Ink, Width: 0.9}, 0.6*d.size, "goal", "rounded"
		if !d.Mono {
			fill = scene.RGB(0xfff3bf)
		}
	}
	if slices.Contains(d.Roots, i) {
		pen.Width, class = 1.5, class+" root"
	}
	if n.Absent {
		pen.Dash, class = []float64{3, 1.5}, class+" absent"
	}
	if n.Until > 0 {
		pen.Dash, fill, class = []float64{1, 1.5}, d.palette.Band, "fold"
	}
	if n.Cut {
		pen, class = scene.Pen{Colour: d.palette.Lost, Width: 1}, class+" cut"
	}
	shapes := []scene.Shape{scene.Rectangle(b, radius).Filled(fill)}
	left, top, leading := b.X0+d.tagWidth(i), b.Y0+0.225*d.size, scene.Leading*d.size
	if n.Place != "" {
		strip := scene.Box{X0: b.X0, Y0: b.Y0, X1: left, Y1: b.Y1}
		shapes = append(shapes, scene.Rectangle(strip, radius).Filled(d.palette.Hair), scene.Text{
			String: d.tag(i), At: strip.Centre().Add(scene.Point{Y: 0.3 * d.size}), Anchor: scene.Middle,
			Size: d.size, Bold: true, Colour: d.palette.Ink,
		})
	}
	var texts []scene.Shape
	for k, line := range d.lines[i] {
		y := top + leading*float64(k)
		text := scene.Text{String: line.text, Size: d.size, Bold: line.role == viz.KeyLine, Colour: d.palette.Ink}
		text.At = scene.Point{X: left + boxPadding*d.size, Y: y + 0.86*d.size}
		ground := scene.Rectangle(scene.Box{X0: left, Y0: y, X1: b.X1, Y1: y + leading + 0.1}, 0)
		switch {
		case n.Kind == viz.Goal:
			text.At.X, text.Anchor = b.Centre().X, scene.Middle
		case line.role == viz.FaultLine:
			text.Colour, shapes = d.palette.Lost, append(shapes, ground.Filled(d.palette.Shade))
		case line.role == viz.InputLine:
			shapes = append(shapes, ground.Filled(d.palette.Fact))
		case line.role == viz.NoteLine:
			shapes = append(shapes, ground.Filled(caption.NoteColour(d.Style)))
		case line.role == viz.PremiseLine:
			text.Colour = d.palette.Soft
		}
		if line.wrapped && n.Kind != viz.Goal {
			text.At.X += hanging * d.size
		}
		texts = append(texts, text)
	}
	data := []scene.Attribute{
		{Name: "id", Value: id(i)}, {Name: "label", Value: n.Label},
		{Name: "time", Value: strconv.Itoa(n.Time)}, {Name: "node", Value: n.Place},
	}
	if n.Faults != nil {
		data = append(data, scene.Attribute{Name: "faults", Value: strings.Join(n.Faults, " ")})
	}
	label := n.Label
	if n.Kind != viz.Goal && n.Until == 0 {
		label = strings.TrimSpace(n.Place+" at time "+strconv.Itoa(n.Time)) + "\n" + label
	}
	return scene.Item{
		Class: class, Title: n.Title, Data: data,
		Shapes: slices.Concat(shapes, []scene.Shape{scene.Rectangle(b, radius).Drawn(pen)}, texts),
		Node:   &scene.Node{ID: id(i), Label: label, Box: b, Form: form, Style: pen},
	}
}
