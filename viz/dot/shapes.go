package dot

import (
	"math"
	"slices"

	"molly/viz/scene"
)

// tolerance is the distance in points up to which two positions count as the same.
const tolerance = 1

// shapesOf returns the texts or the paths of an item.
func shapesOf[S scene.Shape](it scene.Item) (list []S) {
	for _, shape := range it.Shapes {
		if s, ok := shape.(S); ok {
			list = append(list, s)
		}
	}
	return list
}

// textsOf returns the texts of an item that are not empty.
func textsOf(it scene.Item) []scene.Text {
	return slices.DeleteFunc(shapesOf[scene.Text](it), func(t scene.Text) bool { return t.String == "" })
}

// splitTexts separates the texts inside an item's node from its other texts.
func (w *writer) splitTexts(it scene.Item) (inside, outside []scene.Text) {
	for _, t := range textsOf(it) {
		if it.Node != nil && contains(it.Node.Box, t.Box(w.Face).Centre()) {
			inside = append(inside, t)
		} else {
			outside = append(outside, t)
		}
	}
	return inside, outside
}

// isBody reports whether a path is the outline or the background of a node.
func isBody(p scene.Path, n *scene.Node) bool {
	b := bounds(p)
	distance := max(math.Abs(b.X0-n.Box.X0), math.Abs(b.X1-n.Box.X1),
		math.Abs(b.Y0-n.Box.Y0), math.Abs(b.Y1-n.Box.Y1))
	return isClosed(p) && distance <= tolerance
}

// decorations returns the other paths inside an item's node, such as highlights and crosses.
func decorations(it scene.Item) []scene.Path {
	return slices.DeleteFunc(shapesOf[scene.Path](it), func(p scene.Path) bool {
		return isBody(p, it.Node) || !contains(it.Node.Box, bounds(p).Centre())
	})
}

func isClosed(p scene.Path) bool {
	return len(p.Steps) > 0 && p.Steps[len(p.Steps)-1].Kind == scene.Close
}

// sign returns the character for a [scene.Cross] or a [scene.Dagger], and otherwise "".
func sign(p scene.Path) string {
	switch {
	case len(p.Steps) != 4 || p.Steps[2].Kind != scene.Move:
		return ""
	case p.Steps[0].To.X == p.Steps[1].To.X:
		return "†"
	}
	return "×"
}

// curves returns the control points of each subpath, as a sequence of cubic curves.
func curves(p scene.Path) (list [][]scene.Point) {
	for _, s := range p.Steps {
		if s.Kind == scene.Move {
			list = append(list, []scene.Point{s.To})
			continue
		}
		points := list[len(list)-1]
		if s.Kind == scene.Close {
			s.To = points[0]
		}
		if from := points[len(points)-1]; s.Kind != scene.Curve {
			s.C1, s.C2 = from.Between(s.To, 1.0/3), from.Between(s.To, 2.0/3)
		}
		list[len(list)-1] = append(points, s.C1, s.C2, s.To)
	}
	return slices.DeleteFunc(list, func(points []scene.Point) bool { return len(points) == 1 })
}

// nowhere is the box that union extends first.
var nowhere = scene.Box{X0: math.Inf(1), Y0: math.Inf(1), X1: math.Inf(-1), Y1: math.Inf(-1)}

func union(a, b scene.Box) scene.Box {
	return scene.Box{X0: min(a.X0, b.X0), Y0: min(a.Y0, b.Y0), X1: max(a.X1, b.X1), Y1: max(a.Y1, b.Y1)}
}

func contains(b scene.Box, p scene.Point) bool {
	return b.X0 <= p.X && p.X <= b.X1 && b.Y0 <= p.Y && p.Y <= b.Y1
}

// bounds returns the box around the ends of a path's segments.
func bounds(p scene.Path) scene.Box {
	b := nowhere
	for _, s := range p.Steps {
		if s.Kind != scene.Close {
			b = union(b, scene.Around(s.To, 0, 0))
		}
	}
	return b
}

// extent returns the box around some texts.
func (w *writer) extent(texts []scene.Text) scene.Box {
	b := nowhere
	for _, t := range texts {
		b = union(b, t.Box(w.Face))
	}
	return b
}
