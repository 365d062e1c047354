package tuples

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"molly/viz/internal/caption"
	"molly/viz/layered"
	"molly/viz/scene"
)

// diagram is a graph laid out with one font size and label width.
type diagram struct {
	Graph
	scene.Style
	face         *scene.Typeface
	palette      scene.Palette
	lines, notes [][]string // by node
	times        []int      // by layer
	layout       *layered.Layout
	items        []scene.Item
}

// The margins, in font sizes. The left one holds the time axis.
const leftMargin, rightMargin = 2.6, 0.6

// arrowhead is the space below each tuple in which the heads of its edges stand upright.
const arrowhead = 0.55

func (d *diagram) margins() float64 { return (leftMargin + rightMargin) * d.Size }

func (d *diagram) height(lines []string) float64 {
	return d.Size * (scene.Leading*float64(len(lines)) + 0.55)
}

func (d *diagram) arrange(layers []int, labelWidth float64) {
	d.lines, d.notes = make([][]string, len(d.Nodes)), make([][]string, len(d.Nodes))
	var nodes []layered.Node
	var edges []layered.Edge
	inLayer := map[int]int{}
	for _, layer := range layers {
		inLayer[layer]++
	}
	for i, n := range d.Nodes {
		room := labelWidth
		if inLayer[layers[i]] == 1 && d.Lanes == nil {
			room = max(room, d.Width/2)
		}
		for _, term := range strings.SplitAfter(n.label(), termSeparator) {
			d.lines[i] = append(d.lines[i], d.face.WrapWords(strings.TrimSpace(term), d.Size, room, math.MaxInt)...)
		}
		cell := layered.Node{H: d.height(d.lines[i]) + arrowhead*d.Size, Layer: layers[i], Lane: max(slices.Index(d.Lanes, n.Place), 0)}
		if n.Note != "" {
			d.notes[i] = d.face.WrapWords(n.Note, d.Size, min(labelWidth, 12*d.Size), math.MaxInt)
			cell.H += d.height(d.notes[i])
		}
		cell.W = max(d.face.WidthOf(d.lines[i], d.Size, n.Root), d.face.WidthOf(d.notes[i], d.Size, false)) + d.Size
		nodes = append(nodes, cell)
	}
	gaps := layered.Gaps{Nodes: 0.8 * d.Size, Edges: 0.5 * d.Size, Layers: 1.3 * d.Size, Lanes: d.Size}
	for _, e := range d.Edges {
		edges = append(edges, layered.Edge{From: e.From, To: e.To})
		if e.Fault != "" {
			gaps.Layers = 2.3 * d.Size
		}
	}
	if d.Width > 0 {
		gaps.Width = max(d.Width-d.margins(), 1)
	}
	d.layout = layered.Compute(nodes, edges, gaps)
}

func (d *diagram) pen(strong, lost, dashed bool) scene.Pen {
	pen := scene.Pen{Colour: d.palette.Soft, Width: 0.6}
	if strong {
		pen = scene.Pen{Colour: scene.RGB(0x16559b), Width: 1.6}
		if d.Mono {
			pen.Colour = d.palette.Ink
		}
	}
	if lost {
		pen.Colour = d.palette.Lost
	}
	if dashed {
		pen.Dash = []float64{3.5, 2.2}
	}
	return pen
}

func (d *diagram) frame(b scene.Box, n Node) (scene.Pen, scene.Shape) {
	pen, fill := d.pen(n.Strong, false, false), scene.White
	if n.Lost {
		pen, fill = d.pen(n.Strong, true, false), d.palette.Danger
		if d.Mono {
			fill = d.palette.Fact
		}
	}
	return pen, scene.Rectangle(b, min(0.7*d.Size, b.Height()/2)).Filled(fill).Drawn(pen)
}

func (d *diagram) centered(lines []string, b scene.Box, bold bool) (shapes []scene.Shape) {
	for k, line := range lines {
		at := scene.Point{X: b.Centre().X, Y: b.Y0 + d.Size*(1.17+scene.Leading*float64(k))}
		shapes = append(shapes, scene.Text{String: line, At: at, Anchor: scene.Middle, Size: d.Size, Bold: bold, Colour: d.palette.Ink})
	}
	return shapes
}

func id(node int) string { return "n" + strconv.Itoa(node) }

func (d *diagram) paintNodes() {
	for i, n := range d.Nodes {
		box := d.layout.Boxes[i]
		box.Y1 -= arrowhead * d.Size
		if note := box; n.Note != "" {
			box.Y1 = box.Y0 + d.height(d.lines[i])
			note.Y0 = box.Y1 + 0.1*d.Size
			shapes := append([]scene.Shape{caption.NoteFrame(d.Style, note)}, d.centered(d.notes[i], note, false)...)
			d.items = append(d.items, scene.Item{Class: "note", Title: n.Note, Shapes: shapes})
		}
		pen, frame := d.frame(box, n)
		d.items = append(d.items, scene.Item{
			Class: class("tuple", n.Strong, n.Lost), Title: n.label(),
			Shapes: append([]scene.Shape{frame}, d.centered(d.lines[i], box, n.Root)...),
			Node:   &scene.Node{ID: id(i), Label: n.label(), Box: box, Form: "rounded", Style: pen},
		})
	}
}

func class(kind string, strong, lost bool) string {
	if strong {
		kind += " support"
	}
	if lost {
		kind += " lost"
	}
	return kind
}

func (d *diagram) paintEdges(strong bool) {
	for i, e := range d.Edges {
		if e.Strong != strong {
			continue
		}
		route, pen, kind := d.layout.Routes[i], d.pen(e.Strong, e.Fault != "", e.Message), "edge"
		if e.Message {
			kind = "message"
		}
		end := route.Steps[0].To
		head := scene.Arrowhead(end, end.Add(scene.Point{Y: -arrowhead * d.Size}), 1.1*arrowhead*d.Size)
		edge := &scene.Edge{From: id(e.From), To: id(e.To), Route: route, Style: pen, Back: true}
		if e.Fault != "" {
			edge.Label = "× " + e.Fault // DOT cannot cross out an edge
		}
		d.items = append(d.items, scene.Item{
			Class: class(kind, e.Strong, e.Fault != ""), Title: d.Nodes[e.To].label() + " → " + d.Nodes[e.From].label(),
			Shapes: []scene.Shape{route.Drawn(pen), head.Filled(pen.Colour)},
			Edge:   edge,
		})
	}
}

func (d *diagram) cross(at scene.Point) scene.Shape {
	return scene.Cross(at, 0.36*d.Size).Drawn(scene.Pen{Colour: d.palette.Lost, Width: 1.6})
}

// paintFaults crosses out lost messages, and names the fault if its label finds a free place.
func (d *diagram) paintFaults() {
	taken := slices.Clone(d.layout.Boxes)
	for i, e := range d.Edges {
		if e.Fault == "" {
			continue
		}
		points := d.layout.Routes[i].Flat()
		y := points[0].Y + min(1.15*d.Size, (points[len(points)-1].Y-points[0].Y)/2)
		k := max(slices.IndexFunc(points, func(p scene.Point) bool { return p.Y >= y }), 1)
		at := points[k-1].Between(points[k], (y-points[k-1].Y)/max(points[k].Y-points[k-1].Y, 0.01))
		item := scene.Item{Class: "fault", Title: e.Fault, Shapes: []scene.Shape{d.cross(at)}}
		for side, anchor := range []scene.Anchor{scene.Start, scene.End} {
			label := scene.Text{
				String: e.Fault, At: at.Add(scene.Point{X: (0.6 - 1.2*float64(side)) * d.Size, Y: 0.3 * d.Size}),
				Anchor: anchor, Size: d.Smaller(0.9), Colour: d.palette.Lost,
			}
			if b := label.Box(d.face); b.X0 > -0.5*d.Size && b.X1 < d.layout.W+rightMargin*d.Size && !slices.ContainsFunc(taken, b.Overlaps) {
				taken, item.Shapes = append(taken, b), append(item.Shapes, scene.Rectangle(b, 1).Filled(scene.White), label)
				break
			}
		}
		d.items = append(d.items, item)
	}
}

// paintAxis numbers the rounds and separates them with hairlines.
func (d *diagram) paintAxis(left, right float64) {
	for i, time := range d.times {
		if i > 0 && time == d.times[i-1] {
			continue
		}
		span := d.layout.Layers[i]
		shapes := []scene.Shape{scene.Text{
			String: strconv.Itoa(time), At: scene.Point{X: left + 1.7*d.Size, Y: (span.Low+span.High)/2 + 0.32*d.Size},
			Anchor: scene.End, Size: d.Smaller(0.9), Colour: d.palette.Soft,
		}}
		if i > 0 {
			y := (d.layout.Layers[i-1].High + span.Low) / 2
			shapes = append(shapes, scene.Polyline(scene.Point{X: left + 0.6*d.Size, Y: y}, scene.Point{X: right, Y: y}).
				Drawn(scene.Pen{Colour: d.palette.Hair, Width: 0.5}))
		}
		d.items = append(d.items, scene.Item{Class: "time", Shapes: shapes})
	}
}

func (d *diagram) legend() []caption.Entry {
	line := scene.Polyline(scene.Point{X: -d.Size}, scene.Point{X: d.Size})
	var entries []caption.Entry
	add := func(used bool, text string, sample ...scene.Shape) {
		if used {
			entries = append(entries, caption.Entry{Text: text, Sample: sample})
		}
	}
	_, lost := d.frame(scene.Around(scene.Point{}, 1.8*d.Size, d.Size), Node{Lost: true})
	add(true, "local rule", line.Drawn(d.pen(false, false, false)))
	add(true, "message", line.Drawn(d.pen(false, false, true)))
	add(d.Support != "", d.Support, line.Drawn(d.pen(true, false, false)))
	add(slices.ContainsFunc(d.Edges, func(e Edge) bool { return e.Fault != "" }), "lost message", d.cross(scene.Point{}))
	add(slices.ContainsFunc(d.Nodes, func(n Node) bool { return n.Lost }), "removed by the faults", lost)
	add(strings.Contains(d.Falsifier, "O("), "O(x,y,t): loss from x to y at time t")
	add(strings.Contains(d.Falsifier, "X("), "X(m,t): loss of message m, sent at time t")
	add(strings.Contains(d.Falsifier, "C("), "C(x,t): crash of x by time t")
	add(d.Remark != "", d.Remark)
	return entries
}

func (d *diagram) paint() *scene.Scene {
	width := max(d.layout.W+d.margins(), d.Width)
	if d.Width <= 0 {
		width = max(width, 20*d.Size, caption.TitleWidth(d.face, d.Title, d.Size))
	}
	left := leftMargin*d.Size + (width-d.layout.W-d.margins())/2
	d.paintAxis(-left, width-left-rightMargin*d.Size)
	d.paintEdges(false)
	d.paintEdges(true)
	d.paintNodes()
	d.paintFaults()
	text := caption.New(d.Style, d.face, d.Size, width)
	items, y := text.Heading(d.Title)
	items = append(items, scene.Moved(d.items, left, y+0.7*d.Size)...)
	y += d.layout.H + 1.4*d.Size
	formula := "Falsifier: " + d.Falsifier
	if d.Falsifier == "" {
		formula = "No admissible loss or crash affects this support."
	}
	if d.Neutral {
		formula = d.Falsifier
	}
	if d.Support != "" && formula != "" {
		lines := d.face.Wrap(formula, d.Size, width-d.Size, math.MaxInt)
		box := scene.Box{Y0: y, X1: width, Y1: y + d.height(lines)}
		items, y = append(items, scene.Item{Class: "falsifier", Title: formula, Shapes: d.centered(lines, box, false)}), box.Y1
	}
	legend, height := text.Legend(d.legend())
	return &scene.Scene{Title: d.Title, W: width, H: y + height, Face: d.face, Items: append(items, scene.Moved(legend, 0, y)...)}
}
