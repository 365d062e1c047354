package lamport

import (
	"cmp"
	"math"
	"slices"

	"molly/viz/scene"
)

// placing positions the labels of one row.
type placing struct {
	diagram *diagram
	height  float64
	axis    float64 // the right edge of the time axis
	tags    []tag
	arrows  []*arrow
	marks   []scene.Box
}

// shares are the candidate positions of a label as fractions of its arrow, best first.
var shares = [...]float64{0.5, 0.44, 0.56, 0.38, 0.62, 0.32, 0.68, 0.26, 0.74, 0.2, 0.8, 0.15}

// clearance returns the shortest move that takes a label off the line through p and q, downward.
func (w *placing) clearance(t *tag, p, q scene.Point) scene.Point {
	length := math.Copysign(p.Distance(q), q.X-p.X)
	nx, ny := (p.Y-q.Y)/length, (q.X-p.X)/length
	distance := (math.Abs(nx)*t.w+ny*t.h)/2 + 0.05*w.diagram.size
	return scene.Point{X: nx * distance, Y: ny * distance}
}

// beside returns the centre of a label above (side -1) or below (side 1) a point of its arrow.
func (w *placing) beside(t *tag, a *arrow, share, side float64) (scene.Point, bool) {
	at, segment, ok := along(a.route, w.within(a, share))
	if !ok {
		return at, false
	}
	if a.from == a.to {
		right := slices.MaxFunc(a.route, func(p, q scene.Point) int { return cmp.Compare(p.X, q.X) })
		at.X = right.X + t.w/2 + 0.15*w.diagram.size
		if side > 0 {
			at.X = w.diagram.x[a.from] - t.w/2 - 0.5*w.diagram.size
		}
		return at, true
	}
	move := w.clearance(t, a.route[segment-1], a.route[segment])
	return at.Add(scene.Point{X: side * move.X, Y: side * move.Y}), true
}

// place moves a label to the cheapest free position, and returns its cost.
func (w *placing) place(i int) float64 {
	t := &w.tags[i]
	least := math.Inf(1)
	for k, a := range t.arrows {
		if 0 < k && k < len(t.arrows)-1 { // only the outer arrows of a fan have room
			continue
		}
		for _, share := range shares {
			for _, side := range []float64{-1, 1} {
				at, ok := w.beside(t, a, share, side)
				b, off := t.box(at), share-0.5
				cost := 1.5*off*off + 0.025*(side+1) + w.coveredLifelines(b)
				if ok && cost < least && w.inRow(b) && !w.taken(i, b) && w.clearOfArrows(t, b) {
					least, t.at, t.placed = cost, at, true
				}
			}
		}
	}
	return least
}

func (w *placing) inRow(b scene.Box) bool {
	return b.Y0 >= 0 && b.Y1 <= w.height && b.X0 >= w.axis && b.X1 <= w.diagram.right()
}

// within converts a fraction of an arrow's path through the row to a fraction of its whole path.
func (w *placing) within(a *arrow, share float64) float64 {
	top, bottom := a.route[0].Y, a.route[len(a.route)-1].Y
	if a.from == a.to || bottom <= top {
		return share
	}
	first, last := max(0, -top/(bottom-top)), min(1, (w.height-top)/(bottom-top))
	return first + share*(last-first)
}

// taken reports whether a box overlaps another label or a mark.
func (w *placing) taken(i int, b scene.Box) bool {
	for j := range w.tags {
		if j != i && w.tags[j].placed && w.tags[j].box(w.tags[j].at).Overlaps(b) {
			return true
		}
	}
	return slices.ContainsFunc(w.marks, b.Overlaps)
}

// clearOfArrows reports whether a label covers no arrow, and is not so close to an arrow with
// another label that it could belong to that one.
func (w *placing) clearOfArrows(t *tag, b scene.Box) bool {
	around := b.Grown(0.3 * w.diagram.size)
	return !slices.ContainsFunc(w.arrows, func(a *arrow) bool {
		if a.label == t.arrows[0].label {
			return a.meets(b)
		}
		return a.meets(around)
	})
}

func (a *arrow) meets(b scene.Box) bool {
	for i := 1; i < len(a.route); i++ {
		if b.Meets(a.route[i-1], a.route[i]) {
			return true
		}
	}
	return false
}

// coveredLifelines returns the cost of the lifelines behind a label.
func (w *placing) coveredLifelines(b scene.Box) (cost float64) {
	for _, x := range w.diagram.x {
		if b.X0 < x && x < b.X1 {
			cost += 1.2
		}
	}
	return cost
}

// along returns the point of a descending route at a fraction of its height, and the index of the
// corner that follows it.
func along(route []scene.Point, share float64) (at scene.Point, next int, ok bool) {
	y := route[0].Between(route[len(route)-1], share).Y
	for i := 1; i < len(route); i++ {
		if p, q := route[i-1], route[i]; p.Y < q.Y && y <= q.Y {
			return p.Between(q, (y-p.Y)/(q.Y-p.Y)), i, true
		}
	}
	return scene.Point{}, 0, false
}
