package lamport

import (
	"slices"

	"molly/viz"
	"molly/viz/scene"
)

// loopWidth is the width of a self-message's curve, in font sizes.
const loopWidth = 1.7

// route computes an arrow's path. at returns the y coordinate of a time.
func (d *diagram) route(a *arrow, at func(time int) float64) {
	d.direct(a, at)
	if d.y == nil { // the other rows have no heights yet
		return
	}
	if a.ending == viz.AfterEnd {
		a.cutOff(at(d.Last) + d.strip[d.Last] + 0.5*d.size)
	}
	if len(d.states) == 0 {
		return
	}
	from, to := a.route[0], a.route[len(a.route)-1]
	if a.from == a.to && d.crossesStrip(a) { // a curve could meet boxes that its chord misses
		out, in := from.Add(scene.Point{X: d.size, Y: 0.5 * d.size}), to.Add(scene.Point{X: d.size, Y: -0.4 * d.size})
		corners := d.detour(a, out, in, a.sent+1, a.arrives-1, at)
		a.route = slices.Concat([]scene.Point{from, out}, corners, []scene.Point{in, to})
		if a.ending == viz.AfterEnd {
			a.route = a.route[:len(a.route)-1]
			if n := len(corners); n > 0 && corners[n-1].Y > at(d.Last) {
				a.route[len(a.route)-1].X = corners[n-1].X
			}
		}
		a.path = scene.Polyline(a.route...)
	} else if corners := d.detour(a, from, to, a.sent+1, a.arrives-1, at); corners != nil {
		if a.ending == viz.AfterEnd && corners[len(corners)-1].Y > at(d.Last) {
			to.X = corners[len(corners)-1].X
		}
		a.route = append(append([]scene.Point{from}, corners...), to)
		a.path = scene.Polyline(a.route...)
	}
}

// crossesStrip reports whether an arrow is in flight during a round that has boxes.
func (d *diagram) crossesStrip(a *arrow) bool {
	for time := max(a.sent+1, d.First); time < a.arrives && time <= d.Last; time++ {
		if len(d.states[time]) > 0 {
			return true
		}
	}
	return false
}

// direct routes an arrow as if there were no state boxes.
func (d *diagram) direct(a *arrow, at func(time int) float64) {
	from, to := d.ends(a, at)
	top, bottom := from.Y, to.Y
	if a.from == a.to {
		out, part := loopWidth*d.size, 0.25*(bottom-top)
		if a.lost && a.ending == viz.OnItsWay {
			to.X, to.Y = to.X+lossGap*d.size, bottom-0.12*(bottom-top)
		} else {
			to.X++
		}
		a.path = scene.Bezier(from, scene.Point{X: from.X + out, Y: top + part}, scene.Point{X: d.x[a.to] + out, Y: bottom - part}, to)
		a.route = a.path.Flat()
		return
	}
	if a.lost && a.ending == viz.OnItsWay {
		to = d.stop(a, from, to, at)
	} else if to.X > from.X {
		to.X -= 0.8
	} else {
		to.X += 0.8
	}
	a.path = scene.Polyline(from, to)
	a.route = []scene.Point{from, to}
}

// ends returns an arrow's start and intended end. A message sent before the first time starts above
// the diagram.
func (d *diagram) ends(a *arrow, at func(time int) float64) (from, to scene.Point) {
	from = scene.Point{X: d.x[a.from], Y: at(a.sent) + d.strip[a.sent]}
	to = scene.Point{X: d.x[a.to], Y: at(a.sent + a.span())}
	if a.sent < d.First {
		from.Y = at(d.First) - 0.8*d.size
		from = from.Between(to, 0.4)
		if len(d.states) > 0 { // it must not start inside a box
			from.Y = at(d.First) - 0.8*d.size
		}
	}
	return from, to
}

// lossGap is the minimum distance between the end of a lost message and its receiver, in font sizes.
const lossGap = 1.1

// stop returns the end of a lost message: near the receiver, but away from other arrows, so that
// its cross is unambiguous.
func (d *diagram) stop(a *arrow, from, to scene.Point, at func(time int) float64) scene.Point {
	way := from.Distance(to)
	best, fewest := to, -1
	for _, far := range [...]float64{lossGap, 1.6, 2.2, 2.9, 3.7, 4.6} {
		share := 1 - far*d.size/way
		if share < 0.55 && fewest >= 0 {
			break
		}
		p := from.Between(to, max(share, 0.55))
		cross := scene.Around(p, d.size, d.size)
		hits := 0
		for _, b := range d.inFlight[a.sent+a.span()-1] {
			if b == a || b.from == b.to {
				continue
			}
			start, end := d.ends(b, at)
			if b.lost && b.ending == viz.OnItsWay && b.to == a.to && b.sent == a.sent && !cross.Overlaps(scene.Around(end.Between(start, lossGap*d.size/max(start.Distance(end), 1)), d.size, d.size)) {
				continue // it ends elsewhere
			}
			if cross.Meets(start, end) {
				hits++
			}
		}
		if fewest < 0 || hits < fewest {
			best, fewest = p, hits
		}
		if hits == 0 {
			break
		}
	}
	return best
}

// delayedOrCopied reports whether an arrow is delayed or duplicated.
func (a *arrow) delayedOrCopied() bool { return a.late > 0 || a.copied }

// cutOff ends an arrow at the bottom of the lifelines.
func (a *arrow) cutOff(bottom float64) {
	from, to := a.route[0], a.route[len(a.route)-1]
	if to.Y <= bottom || to.Y <= from.Y {
		return
	}
	share := (bottom - from.Y) / (to.Y - from.Y)
	to = scene.Point{X: from.X + (to.X-from.X)*max(share, 0.12), Y: bottom} // keep its direction visible
	a.path = scene.Polyline(from, to)
	a.route = []scene.Point{from, to}
}
