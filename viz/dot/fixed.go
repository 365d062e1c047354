package dot

import (
	"fmt"
	"slices"
	"strings"

	"github.com/emicklei/dot"

	"molly/viz/internal/decimal"
	"molly/viz/scene"
)

// writeFixed writes a scene whose positions Graphviz must keep. Each text outside a node becomes a
// node, and the paths that are no node or edge become the background.
func (w *writer) writeFixed() {
	w.graph.Attr("layout", "nop2")
	var background []string
	for _, it := range w.Items {
		inside, outside := w.splitTexts(it)
		paths := shapesOf[scene.Path](it)
		if it.Node != nil {
			body := func(p scene.Path) bool { return isBody(p, it.Node) }
			d := w.node(w.graph, it)
			if len(inside) == 0 && !slices.ContainsFunc(paths, body) {
				d.Attr("style", "invis") // only the end of some edges
				d.Attr("fixedsize", "shape")
			}
			d.Attr("margin", "0")
			paths = slices.DeleteFunc(paths, body)
		}
		if !hasLabel(it) {
			for _, t := range outside {
				w.textNode(w.graph, it, t)
			}
		}
		if it.Edge != nil && isDrawn(it) {
			paths = slices.DeleteFunc(paths, func(p scene.Path) bool {
				return isRoute(p, it.Edge) || isArrowhead(p, it.Edge)
			})
		}
		for _, p := range paths {
			background = append(background, w.xdot(p)...)
		}
	}
	for _, it := range w.Items {
		if it.Edge == nil {
			continue
		}
		d := w.edge(it)
		if !isDrawn(it) {
			d.Attr("style", "invis")
		}
		if hasLabel(it) {
			w.label(d.AttributesMap, textsOf(it), nil)
			d.Attr("lp", w.point(w.extent(textsOf(it)).Centre()))
		}
	}
	if background != nil {
		// Graphviz limits the length of a line. A backslash continues a string on the next.
		background = append(background, operation("S", "solid"), operation("S", "setlinewidth(1)"))
		w.graph.Attr("_background", dot.Literal(`"`+strings.Join(background, " \\\n")+`"`))
	}
}

// isDrawn reports whether an edge has a line of its own, and is not a part of a lifeline.
func isDrawn(it scene.Item) bool {
	return slices.ContainsFunc(shapesOf[scene.Path](it), func(p scene.Path) bool { return isRoute(p, it.Edge) })
}

// hasLabel reports whether an item is a visible edge whose texts are the lines of its label.
func hasLabel(it scene.Item) bool {
	if it.Edge == nil || it.Edge.Label == "" || !isDrawn(it) {
		return false
	}
	isLine := func(t scene.Text, line string) bool { return t.String == line }
	return slices.EqualFunc(textsOf(it), strings.Split(it.Edge.Label, "\n"), isLine)
}

// isRoute reports whether a path is the line of an edge, in either direction.
func isRoute(p scene.Path, e *scene.Edge) bool {
	if len(p.Steps) == 0 || isClosed(p) || sign(p) != "" || p.Stroke.Colour != e.Style.Colour {
		return false
	}
	// The line may stop short at an arrowhead, so one common end suffices.
	for _, end := range []scene.Step{e.Route.Steps[0], e.Route.Steps[len(e.Route.Steps)-1]} {
		if min(end.To.Distance(p.Steps[0].To), end.To.Distance(p.Steps[len(p.Steps)-1].To)) <= tolerance {
			return true
		}
	}
	return false
}

// xdot returns the operations that draw a path, in the format of the attribute _background.
func (w *writer) xdot(p scene.Path) (operations []string) {
	if p.Fill == 0 && p.Stroke.Colour == 0 {
		return nil
	}
	setup := []string{
		operation("S", dashes(p.Stroke)),
		operation("S", "setlinewidth("+decimal.Format(p.Stroke.Width)+")"),
		operation("c", "#00000000"),
	}
	if p.Stroke.Colour != 0 {
		setup[2] = operation("c", hex(p.Stroke.Colour))
	}
	draw := "B"
	if p.Fill != 0 {
		setup = append(setup, operation("C", hex(p.Fill)))
		draw = "b"
	}
	for _, points := range curves(p) {
		words := append(slices.Clone(setup), draw, fmt.Sprint(len(points)))
		for _, at := range points {
			words = append(words, strings.Replace(w.point(at), ",", " ", 1))
		}
		for part := range slices.Chunk(words, pointsPerLine) {
			operations = append(operations, strings.Join(part, " "))
		}
	}
	return operations
}

const pointsPerLine = 100

// operation returns an xdot operation whose argument is a string.
func operation(name, argument string) string {
	return fmt.Sprintf("%s %d -%s", name, len(argument), argument)
}
