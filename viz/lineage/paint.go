package lineage

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly/viz"
	"molly/viz/internal/caption"
	"molly/viz/scene"
)

// paint draws the diagram.
func (d *diagram) paint() *scene.Scene {
	margin := d.margin()
	top := 1.2 * d.size
	if d.Lanes {
		top += 1.8 * d.size
	}
	s := &scene.Scene{Title: d.Title, Face: d.face}
	s.W = margin + d.layout.W + d.border()
	notes := d.notes()
	if d.Width > 0 {
		margin += max(d.Width-s.W, 0) / 2
		s.W = max(s.W, d.Width)
		var wrapped []string
		for _, note := range notes {
			wrapped = append(wrapped, d.face.Wrap(note, d.small(), s.W-1.2*d.size, 10)...)
		}
		notes = wrapped
	} else {
		for _, note := range notes {
			s.W = max(s.W, margin+d.face.Width(note, d.small(), false)+d.size)
		}
		s.W = max(s.W, caption.TitleWidth(d.face, d.Title, d.size))
		if d.tuplesOnly {
			s.W = max(s.W, 20*d.size) // for the falsifier
		}
	}
	captions := caption.New(d.Style, d.face, d.size, s.W)
	title, height := captions.Heading(d.Title)
	top += height
	s.H = top + d.layout.H + 1.2*d.size
	if notes != nil {
		s.H += d.size * (0.45 + 1.15*float64(len(notes)))
	}
	var items []scene.Item
	items = append(items, d.bandItems(margin, s.W)...)
	items = append(items, d.laneItems()...)
	for _, strong := range []bool{false, true} { // the support covers the other edges
		for i, e := range d.edges {
			if strong == (d.tuplesOnly && d.links[i].Strong) {
				items = append(items, d.edge(i, e.From, e.To))
			}
		}
	}
	for i := range d.Nodes {
		if d.Nodes[i].Note != "" {
			items = append(items, d.noteItem(i))
		}
		items = append(items, d.node(i))
	}
	items = append(items, d.lossItems()...)
	s.Items = scene.Moved(items, margin, top)
	s.Items = append(s.Items, title...)
	for k, note := range notes {
		at := scene.Point{X: 0.6 * d.size, Y: s.H - d.size*(0.8+1.15*float64(len(notes)-1-k))}
		s.Items = append(s.Items, scene.Item{Class: "folded", Shapes: []scene.Shape{
			scene.Text{String: note, At: at, Size: d.small(), Colour: d.theme.Soft},
		}})
	}
	d.addFalsifier(s)
	legend, height := captions.Legend(d.symbols())
	s.Items = append(s.Items, scene.Moved(legend, 0, s.H)...)
	s.H += height
	return s
}

// notes describes the hidden nodes and the unconnected fault boxes.
func (d *diagram) notes() []string {
	var list []string
	if note := d.note(); note != "" {
		list = append(list, note)
	}
	if len(d.Nodes) > d.boxes && d.isFaults(len(d.Nodes)-1) && !d.Neutral {
		list = append(list, "unconnected boxes: faults of this run outside the lineage shown")
	}
	return list
}

// small is the size of text that accompanies the graph.
func (d *diagram) small() float64 { return max(0.9*d.size, min(d.size, scene.Legible)) }

// note describes the folding.
func (d *diagram) note() string {
	switch {
	case d.total == d.boxes:
		return ""
	case d.Neutral:
		return fmt.Sprintf("%d / %d", d.boxes, d.total)
	}
	note := fmt.Sprintf("folded: showing %d of %d boxes", d.boxes, d.total)
	var signs []string
	if len(d.folded.times) > 0 {
		signs = append(signs, "×n: repeated n times")
	}
	if len(d.folded.hidden) > 0 {
		signs = append(signs, "[+n]: n boxes hidden")
	}
	if signs != nil {
		note += "; " + strings.Join(signs, ", ")
	}
	return note
}

// bandItems draws the time axis, and shades every other band.
func (d *diagram) bandItems(margin, width float64) []scene.Item {
	var items []scene.Item
	for i, b := range d.bands {
		low, high := d.layout.Layers[b.first].Low-0.7*d.size, d.layout.Layers[b.last].High+0.7*d.size
		if i > 0 {
			low = (d.layout.Layers[b.first].Low + d.layout.Layers[b.first-1].High) / 2
		}
		if i < len(d.bands)-1 {
			high = (d.layout.Layers[b.last].High + d.layout.Layers[b.last+1].Low) / 2
		}
		text := strconv.Itoa(b.time)
		word := "time"
		if d.Neutral {
			word = "t"
		}
		if b.time == 0 {
			text, word = "", ""
		}
		if i > 0 {
			word = ""
		}
		var shapes []scene.Shape
		if i%2 == 0 {
			shapes = append(shapes, scene.Rectangle(scene.Box{X0: -margin + d.border()/3, Y0: low, X1: width - margin - d.border()/3, Y1: high}, 0).Filled(d.theme.Band))
		}
		at := scene.Point{X: -0.75 * d.border(), Y: (d.layout.Layers[b.first].Low+d.layout.Layers[b.first].High)/2 + 0.3*d.size}
		switch {
		case word == "":
		case d.Width > 0:
			above := scene.Point{X: at.X, Y: at.Y - 1.1*d.size}
			shapes = append(shapes, scene.Text{String: word, At: above, Anchor: scene.End, Size: d.small(), Colour: d.theme.Soft})
		default:
			text = word + " " + text
		}
		shapes = append(shapes, scene.Text{String: text, At: at, Anchor: scene.End, Size: d.small(), Colour: d.theme.Soft})
		items = append(items, scene.Item{Class: "time", Data: []scene.Attribute{{Name: "time", Value: strconv.Itoa(b.time)}}, Shapes: shapes})
	}
	return items
}

// laneItems draws the lane names and the lines between lanes.
func (d *diagram) laneItems() []scene.Item {
	var items []scene.Item
	for i, name := range d.lanes {
		s := d.layout.Lanes[i]
		shapes := []scene.Shape{scene.Text{
			String: d.face.Wrap(name, d.size, s.High-s.Low, 1)[0], At: scene.Point{X: (s.Low + s.High) / 2, Y: -1.3 * d.size},
			Anchor: scene.Middle, Size: d.size, Bold: true, Colour: d.theme.Ink,
		}}
		if i > 0 {
			x := (d.layout.Lanes[i-1].High + s.Low) / 2
			line := scene.Polyline(scene.Point{X: x, Y: -2 * d.size}, scene.Point{X: x, Y: d.layout.H + 0.6*d.size})
			shapes = append(shapes, line.Drawn(scene.Pen{Colour: d.theme.Rule, Width: 0.6, Dash: []float64{1, 2.5}}))
		}
		items = append(items, scene.Item{Class: "lane", Data: []scene.Attribute{{Name: "node", Value: name}}, Shapes: shapes})
	}
	return items
}

func (d *diagram) pen(n *viz.GraphNode, root bool) scene.Pen {
	if d.tuplesOnly {
		return d.tuplePen(viz.GraphEdge{Strong: n.Strong}, n.Cut)
	}
	pen := scene.Pen{Colour: d.theme.Ink, Width: 0.8}
	switch {
	case n.Cut:
		pen = scene.Pen{Colour: d.theme.Bad, Width: 1.1}
	case n.Late:
		pen = scene.Pen{Colour: d.theme.Late, Width: 1.1}
	case n.Kind == viz.Rule:
		pen = scene.Pen{Colour: d.theme.Soft, Width: 0.6}
	}
	if n.Absent {
		pen.Dash = []float64{3, 2}
	}
	if root {
		pen.Width = 2
		if n.Absent {
			pen.Dash = []float64{5, 3.5}
		}
	}
	return pen
}

// edge draws a dependency. The arrow points up, from premise to conclusion.
func (d *diagram) edge(i, from, to int) scene.Item {
	route := d.layout.Routes[i]
	pen := scene.Pen{Colour: d.theme.Soft, Width: 0.7}
	a, b := &d.Nodes[from], &d.Nodes[to]
	class, label := "edge", ""
	switch {
	case d.tuplesOnly:
		e := d.links[i]
		if e.Message {
			class = "message"
		}
		pen, class = d.tuplePen(e, e.Fault != ""), tupleClass(class, e.Strong, e.Fault != "")
		if e.Fault != "" {
			label = "× " + e.Fault // DOT cannot cross out an edge
		}
	case (a.Cut && b.Cut) || (a.Kind == viz.Goal && a.Cut && b.Absent) || (b.Cut && a.Absent):
		pen = scene.Pen{Colour: d.theme.Bad, Width: 0.9}
		class = "edge cut"
	}
	if a.Absent || b.Absent {
		pen.Dash = []float64{2.5, 2}
	}
	tail, tip := start(route)
	if d.below > 0 {
		tail, tip = tip, tip.Add(scene.Point{Y: -d.below * d.size})
	}
	shapes := []scene.Shape{route.Drawn(pen), scene.Arrowhead(tail, tip, max(0.5, 1.1*d.below)*d.size).Filled(pen.Colour)}
	return scene.Item{
		Class: class, Shapes: shapes,
		Data: []scene.Attribute{{Name: "from", Value: id(to)}, {Name: "to", Value: id(from)}},
		Edge: &scene.Edge{From: id(from), To: id(to), Route: route, Style: pen, Back: true, Label: label},
	}
}

// start returns the upper end of a route, and a point that gives its direction.
func start(p scene.Path) (from, tip scene.Point) {
	next := p.Steps[1]
	if next.Kind == scene.Curve {
		return next.C1, p.Steps[0].To
	}
	return next.To, p.Steps[0].To
}

func id(i int) string { return "n" + strconv.Itoa(i) }

var kinds = [...]string{viz.Goal: "goal", viz.Rule: "rule", viz.Sent: "message", viz.Leaf: "leaf"}

var forms = [...]string{viz.Goal: "rounded", viz.Rule: "box", viz.Sent: "hexagon", viz.Leaf: "plaintext"}

// outline draws a node without its text.
func (d *diagram) outline(n *viz.GraphNode, b scene.Box, root bool) (shapes []scene.Shape) {
	pen := d.pen(n, root)
	switch n.Kind {
	case viz.Goal:
		fill := scene.White
		if n.Cut {
			fill = d.theme.Danger
		} else if n.Given {
			fill = d.theme.Fact
		} else if root {
			fill = d.theme.Remark
		}
		if n.Frontier {
			shapes = append(shapes, scene.Rectangle(b.Grown(0.28*d.size), 0.95*d.size).Drawn(scene.Pen{Colour: d.theme.Bad, Width: 1.4}).Filled(scene.White))
		}
		shapes = append(shapes, scene.Rectangle(b, 0.7*d.size).Drawn(pen).Filled(fill))
		if n.Given {
			line := scene.Polyline(scene.Point{X: b.X0 + 0.6*d.size, Y: b.Y1 - 0.22*d.size}, scene.Point{X: b.X1 - 0.6*d.size, Y: b.Y1 - 0.22*d.size})
			shapes = append(shapes, line.Drawn(scene.Pen{Colour: pen.Colour, Width: 0.7}))
		}
	case viz.Sent:
		fill, tip := d.theme.Sent, min(0.8*d.size, b.Width()/4)
		switch {
		case n.Cut:
			fill = d.theme.Danger
		case n.Absent:
			fill = scene.White
		}
		y := b.Centre().Y
		shapes = append(shapes, scene.Polygon(
			scene.Point{X: b.X0, Y: y}, scene.Point{X: b.X0 + tip, Y: b.Y0}, scene.Point{X: b.X1 - tip, Y: b.Y0},
			scene.Point{X: b.X1, Y: y}, scene.Point{X: b.X1 - tip, Y: b.Y1}, scene.Point{X: b.X0 + tip, Y: b.Y1},
		).Drawn(pen).Filled(fill))
	case viz.Rule:
		shapes = append(shapes, scene.Rectangle(b, 0).Drawn(pen).Filled(scene.White))
	case viz.Leaf:
		if n.Alike == faultsAlone {
			shapes = append(shapes, scene.Rectangle(b, 0).Drawn(pen).Filled(d.theme.Danger))
		} else {
			shapes = append(shapes, scene.Rectangle(b, 0).Filled(scene.White))
		}
	}
	return shapes
}

// box returns the frame of a node.
func (d *diagram) box(i int) scene.Box {
	b := d.layout.Boxes[i]
	b.Y1 -= d.cells[i].below
	return b
}

// node draws a node with its label.
func (d *diagram) node(i int) scene.Item {
	n := &d.Nodes[i]
	b := d.box(i)
	root := slices.Contains(d.Roots, i)
	pen, shapes := d.pen(n, root), d.outline(n, b, root)
	form, class := forms[n.Kind], kinds[n.Kind]
	text := d.theme.Ink
	if n.Kind == viz.Rule || n.Kind == viz.Leaf {
		text = d.theme.Soft
	}
	if d.isFaults(i) {
		form, class = "box", "fault"
	}
	switch {
	case d.tuplesOnly:
		class = tupleClass("tuple", n.Strong, n.Cut)
	case n.Cut:
		class += " cut"
		text = d.theme.Bad
	case n.Late:
		class += " late"
		text = d.theme.Late
	}
	if n.Absent {
		class += " absent"
	}
	if n.Frontier {
		class += " frontier"
	}
	if root {
		class += " root"
	}
	size := d.textSize(n)
	x := b.Centre().X
	if r := 0.33 * d.size; (n.Cut && n.Kind == viz.Sent) || n.Crash || d.isFaults(i) {
		c := scene.Point{X: b.X0 + 0.95*d.size, Y: b.Centre().Y}
		if n.Kind == viz.Sent {
			c.X += 0.5 * d.size
		}
		mark := scene.Cross(c, r)
		if n.Crash {
			mark = scene.Dagger(c, 1.3*r)
		}
		shapes = append(shapes, mark.Drawn(scene.Pen{Colour: d.theme.Bad, Width: 1.3}))
		if n.Kind == viz.Goal || n.Kind == viz.Sent || d.isFaults(i) {
			x += 0.5 * d.size
		}
	}
	height := size * (scene.Leading*float64(len(d.lines[i])-1) + 1)
	for k, line := range d.lines[i] {
		y := b.Centre().Y - height/2 + size*(0.8+scene.Leading*float64(k))
		shapes = append(shapes, scene.Text{String: line, At: scene.Point{X: x, Y: y}, Anchor: scene.Middle, Size: size, Bold: n.Frontier || root, Colour: text})
	}
	data := []scene.Attribute{{Name: "id", Value: id(i)}, {Name: "label", Value: n.Label}, {Name: "time", Value: strconv.Itoa(n.Time)}, {Name: "node", Value: n.Place}}
	if n.Faults != nil {
		data = append(data, scene.Attribute{Name: "faults", Value: strings.Join(n.Faults, " ")})
	}
	return scene.Item{
		Class: class, Title: n.Title, Shapes: shapes,
		Data: data,
		Node: &scene.Node{ID: id(i), Label: d.labelOf(i), Box: b, Form: form, Style: pen},
	}
}
