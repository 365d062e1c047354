// Package dot writes a scene for Graphviz, with its coordinates.
//
// A single lineage becomes an ordinary graph: dot computes its own layout, and neato -n2 keeps
// that of the scene. In any other scene, positions have a meaning, such as a node and a round. Its
// file therefore selects the layout engine nop2, which keeps them.
package dot

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/emicklei/dot"

	"molly/viz/internal/decimal"
	"molly/viz/scene"
)

type writer struct {
	*scene.Scene
	graph *dot.Graph
	nodes map[string]dot.Node // by the scene's ID
	count int                 // of the nodes so far
	// movable is set if Graphviz may compute its own layout.
	movable bool
	stretch float64 // the factor of all vertical distances
}

// Write returns the scene as a file.
func Write(s *scene.Scene) []byte {
	w := &writer{Scene: s, graph: dot.NewGraph(dot.Directed), nodes: map[string]dot.Node{}, stretch: 1}
	w.graph.ID("molly_figure") // format.IsFigure recognizes the name
	w.graph.Attr("splines", "true")
	w.graph.Attr("outputorder", "edgesfirst")
	if len(s.Caption) > 0 {
		w.graph.Attr("tooltip", escape(s.Caption.String()))
	}
	if parts, ok := divide(s); ok {
		w.writeGraph(parts)
	} else {
		w.writeFixed()
	}
	w.graph.Attr("bb", "0,0,"+w.point(scene.Point{X: s.W}))
	// The library cannot write defaults, which let an author change all edges in one place.
	defaults := fmt.Sprintf("{\n\tedge[arrowsize=%s];", decimal.Format(arrowLength/defaultArrowLength))
	return []byte(strings.Replace(w.graph.String(), "{", defaults, 1))
}

// newNode adds a node to the graph or one of its subgraphs.
func (w *writer) newNode(g *dot.Graph, at scene.Point) dot.Node {
	w.count++
	n := g.Node(fmt.Sprintf("%08d", w.count)) // the library sorts by ID
	n.Attr("pos", w.point(at))
	return n
}

// node adds the node of an item. Its size is a minimum, so that it grows with another font.
func (w *writer) node(g *dot.Graph, it scene.Item) dot.Node {
	n := it.Node
	d := w.newNode(g, n.Box.Centre())
	w.nodes[n.ID] = d
	switch texts, _ := w.splitTexts(it); {
	case len(texts) == 0:
		d.Attr("label", escape(n.Label))
		w.font(d.AttributesMap, scene.Text{Size: 9})
	case w.movable:
		w.plainLabel(d.AttributesMap, placeLast(texts, n), decorations(it))
	default:
		w.label(d.AttributesMap, texts, decorations(it))
	}
	d.Attr("shape", n.Form)
	var styles []string
	if n.Form == "rounded" {
		d.Attr("shape", "box")
		styles = append(styles, n.Form)
	}
	if n.Style.Dash != nil {
		styles = append(styles, dashes(n.Style))
	}
	for _, p := range shapesOf[scene.Path](it) {
		if isBody(p, n) && p.Fill != 0 {
			d.Attr("fillcolor", hex(p.Fill))
			styles = append(styles, "filled")
			break
		}
	}
	if styles != nil {
		d.Attr("style", strings.Join(styles, ","))
	}
	d.Attr("margin", "0.03,0")
	d.Attr("width", inches(n.Box.Width()))
	d.Attr("height", inches(n.Box.Height()*w.stretch))
	if n.Form == "hexagon" { // Graphviz would fit the label's corners, and so double the size
		d.Attr("fixedsize", "shape")
	}
	if n.Style.Colour == 0 && len(it.Shapes) > 0 {
		d.Attr("penwidth", "0")
	}
	pen(d.AttributesMap, n.Style)
	describe(d.AttributesMap, it)
	return d
}

// textNode adds a node that has only a label.
func (w *writer) textNode(g *dot.Graph, it scene.Item, texts ...scene.Text) dot.Node {
	d := w.newNode(g, w.extent(texts).Centre())
	d.Attr("shape", "plain")
	w.label(d.AttributesMap, texts, nil)
	describe(d.AttributesMap, it)
	return d
}

// describe adds an item's tooltip and class.
func describe(a dot.AttributesMap, it scene.Item) {
	if it.Title != "" {
		a.Attr("tooltip", escape(it.Title))
	}
	if it.Class != "" {
		a.Attr("class", it.Class)
	}
}

func pen(a dot.AttributesMap, p scene.Pen) {
	if p.Colour != 0 {
		a.Attr("color", hex(p.Colour))
		a.Attr("penwidth", decimal.Format(p.Width))
	}
}

// dashes returns the line style of Graphviz that is closest to a pen's.
func dashes(p scene.Pen) string {
	switch {
	case len(p.Dash) == 0:
		return "solid"
	case len(p.Dash) > 1 && p.Dash[0] < p.Dash[1]:
		return "dotted"
	}
	return "dashed"
}

func hex(c scene.Colour) string {
	r, g, b := c.Parts()
	return fmt.Sprintf("#%02x%02x%02x", r, g, b)
}

// point formats a point with y pointing up.
func (w *writer) point(p scene.Point) string {
	return decimal.Format(p.X) + "," + decimal.Format((w.H-p.Y)*w.stretch)
}

func inches(points float64) string {
	return strconv.FormatFloat(max(points, 1)/72, 'f', 4, 64)
}
