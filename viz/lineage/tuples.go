package lineage

import (
	"math"
	"slices"
	"strings"

	"molly/viz"
	"molly/viz/internal/caption"
	"molly/viz/scene"
)

// DrawTuples draws a graph that has only goals, as the LDFI paper does: a message is a dashed edge. It
// folds nothing. It also returns the number of edge crossings.
func DrawTuples(g viz.Graph, o Options) (picture *scene.Scene, crossings int) {
	o.Fold = 0
	d := newDiagram(g, o)
	d.tuplesOnly = true
	picture = d.draw()
	return picture, d.layout.Crossings
}

func (d *diagram) hasLostEdge() bool {
	return slices.ContainsFunc(d.Nodes, func(n viz.GraphNode) bool {
		return slices.ContainsFunc(n.Edges, func(e viz.GraphEdge) bool { return e.Fault != "" })
	})
}

// tuplePen returns the pen of an edge, or of the tuple that has the same attributes.
func (d *diagram) tuplePen(e viz.GraphEdge, lost bool) scene.Pen {
	pen := scene.Pen{Colour: d.theme.Soft, Width: 0.6}
	if e.Strong {
		pen = scene.Pen{Colour: d.theme.Chain, Width: 1.6}
	}
	if lost {
		pen.Colour = d.theme.Bad
	}
	if e.Message {
		pen.Dash = []float64{3.5, 2.2}
	}
	return pen
}

func tupleClass(kind string, strong, lost bool) string {
	if strong {
		kind += " support"
	}
	if lost {
		kind += " lost"
	}
	return kind
}

// textHeight is the height of a box around some lines.
func (d *diagram) textHeight(lines []string) float64 {
	return d.size * (scene.Leading*float64(len(lines)) + 0.55)
}

func (d *diagram) centered(lines []string, b scene.Box) (shapes []scene.Shape) {
	for k, line := range lines {
		at := scene.Point{X: b.Centre().X, Y: b.Y0 + d.size*(1.17+scene.Leading*float64(k))}
		shapes = append(shapes, scene.Text{String: line, At: at, Anchor: scene.Middle, Size: d.size, Colour: d.theme.Ink})
	}
	return shapes
}

func (d *diagram) noteLines(n *viz.GraphNode) []string {
	return d.face.WrapWords(n.Note, d.size, min(d.goal, 12)*d.size, math.MaxInt)
}

// withNote enlarges the cell of a node by its note.
func (d *diagram) withNote(n *viz.GraphNode, c cell) cell {
	lines := d.noteLines(n)
	c.below += d.textHeight(lines)
	c.w = max(c.w, d.face.WidthOf(lines, d.size, false)+d.size)
	return c
}

// noteItem draws the note below the box of a node.
func (d *diagram) noteItem(i int) scene.Item {
	n, box := &d.Nodes[i], d.box(i)
	lines := d.noteLines(n)
	box.Y0, box.Y1 = box.Y1+0.1*d.size, box.Y1+d.textHeight(lines)
	shapes := append([]scene.Shape{caption.NoteFrame(d.Style, box)}, d.centered(lines, box)...)
	return scene.Item{Class: "note", Title: n.Note, Shapes: shapes}
}

func (d *diagram) cross(at scene.Point) scene.Shape {
	return scene.Cross(at, 0.36*d.size).Drawn(scene.Pen{Colour: d.theme.Bad, Width: 1.6})
}

// lossItems crosses out lost messages, and names the fault if its label finds a free place.
func (d *diagram) lossItems() (items []scene.Item) {
	taken := slices.Clone(d.layout.Boxes)
	for i, e := range d.links {
		if e.Fault == "" {
			continue
		}
		points := d.layout.Routes[i].Flat()
		y := points[0].Y + min(1.15*d.size, (points[len(points)-1].Y-points[0].Y)/2)
		k := max(slices.IndexFunc(points, func(p scene.Point) bool { return p.Y >= y }), 1)
		at := points[k-1].Between(points[k], (y-points[k-1].Y)/max(points[k].Y-points[k-1].Y, 0.01))
		item := scene.Item{Class: "fault", Title: e.Fault, Shapes: []scene.Shape{d.cross(at)}}
		for side, anchor := range []scene.Anchor{scene.Start, scene.End} {
			label := scene.Text{
				String: e.Fault, At: at.Add(scene.Point{X: (0.6 - 1.2*float64(side)) * d.size, Y: 0.3 * d.size}),
				Anchor: anchor, Size: d.small(), Colour: d.theme.Bad,
			}
			b := label.Box(d.face)
			if b.X0 > -0.5*d.size && b.X1 < d.layout.W+d.border() && !slices.ContainsFunc(taken, b.Overlaps) {
				taken, item.Shapes = append(taken, b), append(item.Shapes, scene.Rectangle(b, 1).Filled(scene.White), label)
				break
			}
		}
		items = append(items, item)
	}
	return items
}

// addFalsifier appends the formula that removes the support, if there is a support.
func (d *diagram) addFalsifier(s *scene.Scene) {
	formula := d.Falsifier
	if !d.Neutral && formula != "" {
		formula = "Falsifier: " + formula
	} else if !d.Neutral {
		formula = "No admissible loss or crash affects this support."
	}
	if d.Support == "" || formula == "" {
		return
	}
	lines := d.face.Wrap(formula, d.size, s.W-d.size, math.MaxInt)
	box := scene.Box{Y0: s.H, X1: s.W, Y1: s.H + d.textHeight(lines)}
	s.Items = append(s.Items, scene.Item{Class: "falsifier", Title: formula, Shapes: d.centered(lines, box)})
	s.H = box.Y1
}

func (d *diagram) tupleSymbols() (entries []caption.Entry) {
	line := func(e viz.GraphEdge) scene.Shape {
		return scene.Polyline(scene.Point{X: -d.size}, scene.Point{X: d.size}).Drawn(d.tuplePen(e, false))
	}
	add := func(used bool, text string, sample ...scene.Shape) {
		if used {
			entries = append(entries, caption.Entry{Text: text, Sample: sample})
		}
	}
	lost := d.outline(&viz.GraphNode{Cut: true}, scene.Around(scene.Point{}, 1.8*d.size, d.size), false)
	add(true, "local rule", line(viz.GraphEdge{}))
	add(true, "message", line(viz.GraphEdge{Message: true}))
	add(d.Support != "", d.Support, line(viz.GraphEdge{Strong: true}))
	add(d.hasLostEdge(), "lost message", d.cross(scene.Point{}))
	add(slices.ContainsFunc(d.Nodes, func(n viz.GraphNode) bool { return n.Cut }), "removed by the faults", lost...)
	add(strings.Contains(d.Falsifier, "O("), "O(x,y,t): loss from x to y at time t")
	add(strings.Contains(d.Falsifier, "X("), "X(m,t): loss of message m, sent at time t")
	add(strings.Contains(d.Falsifier, "C("), "C(x,t): crash of x by time t")
	add(d.Remark != "", d.Remark)
	return entries
}
