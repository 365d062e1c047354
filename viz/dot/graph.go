package dot

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/emicklei/dot"

	"molly/viz/scene"
)

// parts is a scene that keeps its meaning if Graphviz moves the nodes.
type parts struct {
	nodes, edges []scene.Item
	heading      []scene.Item // above the nodes
	rounds       []scene.Item // the numbers beside the nodes
	caption      []scene.Item // below the nodes, with the legend
}

// divide returns the parts of a single lineage, or of a graph without shapes. ok is false for any
// other scene.
func divide(s *scene.Scene) (p parts, ok bool) {
	area, titles := nowhere, 0
	for _, it := range s.Items {
		if it.Node != nil {
			area = union(area, it.Node.Box)
		}
	}
	ok = true
	for _, it := range s.Items {
		texts := textsOf(it)
		switch {
		case it.Node != nil:
			p.nodes = append(p.nodes, it)
		case it.Edge != nil:
			p.edges = append(p.edges, it)
			ok = ok && it.Edge.Back
		case len(texts) == 0, it.Class == "fault": // the label of its edge names a fault
		case it.Class == "time":
			p.rounds = append(p.rounds, it)
		case it.Class == "lane":
			ok = false
		case texts[0].At.Y < area.Y0:
			p.heading = append(p.heading, it)
		case texts[0].At.Y > area.Y1 && it.Class != "note":
			p.caption = append(p.caption, it)
		default:
			ok = false
		}
		if it.Class == "title" {
			titles++
		}
	}
	hasShapes := slices.ContainsFunc(s.Items, func(it scene.Item) bool { return len(it.Shapes) > 0 })
	return p, !hasShapes || (ok && len(p.edges) > 0 && titles <= 1)
}

func (w *writer) writeGraph(p parts) {
	w.movable = true
	if slices.ContainsFunc(p.nodes, func(it scene.Item) bool { return placeLength(textsOf(it), it.Node) > 0 }) {
		w.stretch = 1.5 // for the extra line of placeLast
	}
	w.graph.Attr("nodesep", "0.12")
	w.graph.Attr("ranksep", "0.25")
	if len(p.rounds) > 0 {
		w.writeLayers(p)
	} else {
		for _, it := range p.nodes {
			w.node(w.graph, it)
		}
	}
	w.writeHeading(p)
	for _, it := range p.edges {
		if d := w.edge(it); it.Edge.Label != "" {
			d.Attr("label", escape(it.Edge.Label))
			w.font(d.AttributesMap, scene.Text{Size: 8, Colour: it.Edge.Style.Colour})
		}
	}
	w.writeCaption(p.caption)
}

// placeLength returns how many texts at the start of a box name its node and round. It is 0 unless
// they are the last line of the node's label.
func placeLength(texts []scene.Text, n *scene.Node) int {
	place := n.Label[strings.LastIndex(n.Label, "\n")+1:]
	var words []string
	for i, t := range texts {
		words = append(words, t.String)
		if strings.Join(words, " ") == place && place != n.Label {
			return i + 1
		}
	}
	return 0
}

// placeLast moves the node and round of a step to a last line. Without bold type, they would run
// into the step's first tuple.
func placeLast(texts []scene.Text, n *scene.Node) []scene.Text {
	texts = slices.Clone(texts)
	for i := range placeLength(texts, n) {
		texts[i].At.Y += 2 * n.Box.Height()
	}
	return texts
}

// writeHeading puts the heading above the topmost node. A graph has only one label, the caption.
func (w *writer) writeHeading(p parts) {
	var texts []scene.Text
	for _, it := range p.heading {
		texts = append(texts, textsOf(it)...)
	}
	if len(texts) > 0 {
		heading := w.textNode(w.rank("heading", "source"), p.heading[0], texts...)
		w.keepAbove(heading, w.nodes[layersOf(p.nodes)[0].nodes[0].Node.ID])
	}
}

// rank returns a subgraph whose nodes share a rank.
func (w *writer) rank(name, kind string) *dot.Graph {
	g := w.graph.Subgraph(name)
	g.Delete("label")
	g.Attr("rank", kind)
	return g
}

// writeLayers keeps the nodes in their layers, so that they stay beside the number of their round.
// An invisible path through the layers fixes their order.
func (w *writer) writeLayers(p parts) {
	layers := layersOf(p.nodes)
	numbers := make([][]scene.Text, len(layers))
	for _, it := range p.rounds {
		for _, t := range textsOf(it) {
			i := closestLayer(layers, t.Box(w.Face).Centre().Y)
			numbers[i] = append(numbers[i], t)
		}
	}
	var above dot.Node
	for i, l := range layers {
		g := w.rank(fmt.Sprintf("layer %08d", i), "same")
		if numbers[i] == nil {
			numbers[i] = []scene.Text{{At: scene.Point{Y: l.Centre().Y}, Size: 1}}
		}
		axis := w.textNode(g, scene.Item{Class: "time"}, numbers[i]...)
		axis.Attr("group", "time")
		if i > 0 {
			w.keepAbove(above, axis)
		}
		above = axis
		for _, it := range l.nodes {
			w.node(g, it)
		}
	}
}

// A layer is the nodes at one height, and the box around them.
type layer struct {
	scene.Box
	nodes []scene.Item
}

// layersOf returns the layers from top to bottom.
func layersOf(nodes []scene.Item) (layers []layer) {
	byTop := func(a, b scene.Item) int { return cmp.Compare(a.Node.Box.Y0, b.Node.Box.Y0) }
	for _, it := range slices.SortedStableFunc(slices.Values(nodes), byTop) {
		if len(layers) == 0 || it.Node.Box.Y0 >= layers[len(layers)-1].Y1 {
			layers = append(layers, layer{Box: nowhere})
		}
		last := &layers[len(layers)-1]
		last.Box = union(last.Box, it.Node.Box)
		last.nodes = append(last.nodes, it)
	}
	return layers
}

func closestLayer(layers []layer, y float64) (closest int) {
	distance := func(l layer) float64 { return math.Abs(y - min(max(y, l.Y0), l.Y1)) }
	for i, l := range layers {
		if distance(l) < distance(layers[closest]) {
			closest = i
		}
	}
	return closest
}
