package dot

import (
	"slices"
	"strings"

	"github.com/emicklei/dot"

	"molly/viz/scene"
)

// The length of an arrowhead in points, in our files and by default.
const (
	arrowLength        = 4.5
	defaultArrowLength = 10
)

// edge adds the edge of an item, without a label.
func (w *writer) edge(it scene.Item) dot.Edge {
	e := it.Edge
	d := w.graph.Edge(w.nodes[e.From], w.nodes[e.To])
	d.Attr("pos", w.spline(it))
	switch {
	case e.Back:
		d.Attr("dir", "back")
	case !e.Arrow:
		d.Attr("dir", "none")
	}
	pen(d.AttributesMap, e.Style)
	if e.Style.Dash != nil {
		d.Attr("style", dashes(e.Style))
	}
	describe(d.AttributesMap, it)
	return d
}

// keepAbove adds an invisible edge that places one node above another.
func (w *writer) keepAbove(upper, lower dot.Node) {
	d := w.graph.Edge(upper, lower)
	d.Attr("style", "invis")
	d.Attr("dir", "none")
	// neato -n2 would route an edge without a position, and warn if nodes touch.
	from, to := upper.Value("pos").(string), lower.Value("pos").(string)
	d.Attr("pos", strings.Join([]string{from, from, to, to}, " "))
}

// spline formats the route of an edge for Graphviz. The line ends where the arrowhead begins.
func (w *writer) spline(it scene.Item) string {
	e := it.Edge
	points := slices.Concat(curves(e.Route)...)
	var parts []string
	switch {
	case len(points) == 0:
	case e.Back:
		parts = append(parts, "s,"+w.point(w.makeRoomForArrow(points, it)))
	case e.Arrow:
		slices.Reverse(points)
		parts = append(parts, "e,"+w.point(w.makeRoomForArrow(points, it)))
		slices.Reverse(points)
	}
	for _, p := range points {
		parts = append(parts, w.point(p))
	}
	return strings.Join(parts, " ")
}

// makeRoomForArrow moves the first point to the base of an item's arrowhead, and returns its tip.
func (w *writer) makeRoomForArrow(points []scene.Point, it scene.Item) (tip scene.Point) {
	tip = points[0]
	for _, p := range shapesOf[scene.Path](it) {
		if isArrowhead(p, it.Edge) {
			tip = p.Steps[0].To
		}
	}
	length := arrowLength / w.stretch
	isBeyond := func(p scene.Point) bool { return p.Distance(tip) > length }
	if i := slices.IndexFunc(points, isBeyond); i >= 0 {
		points[0] = tip.Between(points[i], length/points[i].Distance(tip))
	}
	return tip
}

// isArrowhead reports whether a path is a [scene.Arrowhead] that Graphviz draws with the edge.
func isArrowhead(p scene.Path, e *scene.Edge) bool {
	end := e.Route.Steps[len(e.Route.Steps)-1].To
	if e.Back {
		end = e.Route.Steps[0].To
	}
	isTriangle := isClosed(p) && len(p.Steps) == 4
	return (e.Arrow || e.Back) && isTriangle && contains(bounds(p).Grown(tolerance), end)
}
