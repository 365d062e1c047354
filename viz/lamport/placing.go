package lamport

import (
	"math"
	"slices"

	"molly/viz/scene"
)

// placing positions the labels of one row.
type placing struct {
	*diagram
	height float64
	axis   float64 // the right edge of the time axis
	tags   []tag
	arrows []*arrow
	marks  []scene.Box
}

// shares are the candidate positions of a label as fractions of its arrow, best first.
var shares = [...]float64{0.5, 0.44, 0.56, 0.38, 0.62, 0.32, 0.68, 0.26, 0.74, 0.2, 0.8, 0.15}

// An offset moves a label away from the middle of its arrow.
type offset struct {
	shift float64 // to the right, in label widths
	side  float64 // -1 or 1 puts the label above or below the arrow, clear of it
	cost  float64
}

var offsets = [...]offset{{cost: 0.15}, {side: -1}, {side: 1, cost: 0.05}, {shift: -0.22, cost: 0.5}, {shift: 0.22, cost: 0.5}}

// clearance returns the shortest move that takes a label off a straight arrow, downward.
func (w *placing) clearance(t *tag, a *arrow) scene.Point {
	p, q := a.route[0], a.route[1]
	length := math.Copysign(p.Distance(q), q.X-p.X)
	nx, ny := (p.Y-q.Y)/length, (q.X-p.X)/length
	distance := (math.Abs(nx)*t.w+ny*t.h)/2 + 0.03*w.size
	return scene.Point{X: nx * distance, Y: ny * distance}
}

// place moves a label to the cheapest free position, and returns its cost.
func (w *placing) place(i int) float64 {
	t := &w.tags[i]
	least := -1.0
	for k, a := range t.arrows {
		if k >= 3 && w.height < 40*w.size {
			break
		}
		for _, share := range shares {
			for n, o := range offsets {
				if n > 0 && (a.from == a.to || len(w.arrows) > manyArrows) {
					break
				}
				at, ok := along(a.route, w.within(a, share))
				margin := 0.0
				if o.side != 0 {
					if len(a.route) != 2 {
						continue
					}
					move := w.clearance(t, a)
					at = at.Add(scene.Point{X: o.side * move.X, Y: o.side * move.Y})
					margin = 0.45 * w.size // so that no other arrow is as close
				}
				if at.X += o.shift * t.w; a.from == a.to {
					at.X = a.route[len(a.route)/2].X + t.w/2 + 0.15*w.size // beside its loop
				}
				b := t.box(at)
				if !ok || b.Y0 < 0.2*w.size || b.Y1 > w.height-0.2*w.size || b.X0 < w.axis || b.X1 > w.right() || w.taken(i, b) {
					continue
				}
				off := share - 0.5
				cost := 1.5*off*off + float64(k)*0.1 + o.cost
				b = b.Grown(margin)
				if least < 0 {
					cost += w.crossing(t, b, math.Inf(1))
				} else {
					cost += w.crossing(t, b, least-cost)
				}
				if least < 0 || cost < least {
					least, t.at, t.placeLabels = cost, at, true
				}
			}
		}
	}
	return max(least, 0)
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
		if j != i && w.tags[j].placeLabels && w.tags[j].box(w.tags[j].at).Overlaps(b) {
			return true
		}
	}
	return slices.ContainsFunc(w.marks, b.Overlaps)
}

// crossing returns the cost of the lifelines and arrows that a label would cover. It stops counting
// at enough.
func (w *placing) crossing(t *tag, b scene.Box, enough float64) float64 {
	cost := 0.0
	for _, x := range w.x {
		if b.X0-0.1*w.size < x && x < b.X1+0.1*w.size {
			cost += 3
		}
	}
	for _, a := range w.arrows {
		if cost >= enough {
			break
		}
		if slices.Contains(t.arrows, a) {
			continue
		}
		for i := 1; i < len(a.route); i++ {
			if b.Meets(a.route[i-1], a.route[i]) {
				cost += 6
				break
			}
		}
	}
	return cost
}

// along returns the point of a descending route at a fraction of its height.
func along(route []scene.Point, share float64) (scene.Point, bool) {
	y := route[0].Between(route[len(route)-1], share).Y
	for i := 1; i < len(route); i++ {
		if p, q := route[i-1], route[i]; p.Y < q.Y && y <= q.Y {
			return p.Between(q, (y-p.Y)/(q.Y-p.Y)), true
		}
	}
	return scene.Point{}, false
}
