package lamport

import (
	"cmp"
	"slices"
	"strings"

	"molly/viz"
	"molly/viz/scene"
)

// tag is a label to be positioned.
type tag struct {
	lines       []string
	faint       bool
	lost        bool
	late        bool     // delayed or duplicated
	arrows      []*arrow // it may be placed on any of these
	w, h        float64
	at          scene.Point
	placeLabels bool
}

func (t *tag) box(at scene.Point) scene.Box { return scene.Around(at, t.w, t.h) }

// heights computes the height that each row needs.
func (d *diagram) heights() []float64 {
	list := make([]float64, len(d.rows))
	for i := range d.rows {
		list[i] = d.height(&d.rows[i])
	}
	return list
}

const (
	busyRowHeight = 4.4 // the height of a row with messages, in font sizes
	idleRowHeight = 1.9 // the height of a row without messages
)

// idleHeight is the height of a row without messages. A flat layout leaves only the space that the
// round's number and the marks of the next round need.
func (d *diagram) idleHeight(r *row) float64 {
	next := r.time + r.more + 1
	marked := slices.ContainsFunc(d.Crashes, func(c viz.Crash) bool { return c.Time == next }) ||
		slices.ContainsFunc(d.Outages, func(o viz.Outage) bool { return o.From == next || o.Until == next })
	if d.row == 0 || r.gap || marked {
		return idleRowHeight * d.size
	}
	return max(1.3*d.size-d.strip[r.time], 0.6*d.size)
}

// height tries increasing heights until the labels of a row fit. It prefers a height at which they
// cross no other arrows, if that is only a little larger.
func (d *diagram) height(r *row) float64 {
	passing := d.row > 0 && len(d.labelled[r.time]) == 0 && len(d.sent[r.time]) == 0
	if len(d.inFlight[r.time]) == 0 || passing {
		return d.idleHeight(r)
	}
	base := cmp.Or(d.row, busyRowHeight) * d.size * (1 + min(1, float64(max(0, len(d.inFlight[r.time])-10))/90)) // taller if there are many arrows
	for _, t := range d.tagsOf(r.time, byArrow) {
		base = max(base, t.h+cmp.Or(d.row, busyRowHeight)/busyRowHeight*1.6*d.size)
	}
	best, least := 0.0, 0.0
	ways := []grouping{byArrow, byFan}
	if len(d.inFlight[r.time]) > manyArrows {
		ways = ways[1:]
	}
	for _, g := range ways {
		for _, factor := range []float64{1, 1.25, 1.6, 2, 2.5} {
			list, cost, fits := d.placeLabels(r.time, base*factor, g)
			if cost += (factor - 1) * 7; fits && (best == 0 || cost < least) {
				best, least, r.labels = base*factor, cost, g
				r.tried, r.height = list, best
			}
			if best > 0 && (least < cleanCost || len(d.inFlight[r.time]) > manyArrows) {
				break
			}
		}
		if best > 0 && least < 2*cleanCost {
			return best
		}
	}
	if best > 0 {
		return best
	}
	r.labels = bySender
	maxHeight := 40 * base
	if d.Width > 0 {
		maxHeight = maxRowGrowth * base
	}
	for h := base; ; h *= 1.25 {
		if list, _, fits := d.placeLabels(r.time, h, bySender); fits || h > maxHeight {
			r.tried, r.height = list, h
			d.overcrowded = d.overcrowded || !fits
			return h
		}
	}
}

const (
	cleanCost  = 1.5 // the cost below which labels cover nothing important
	manyArrows = 30  // the number of arrows above which a row gets fewer placement attempts
)

// settle fixes the row heights and the label positions.
func (d *diagram) settle(heights []float64) {
	y := d.top
	d.y = make([]float64, d.Last-d.First+1)
	for i := range d.rows {
		r := &d.rows[i]
		if r.height != heights[i] {
			r.height, r.tried = heights[i], nil
		}
		for t := r.time; t <= r.time+r.more; t++ {
			d.y[t-d.First] = y
		}
		if i < len(d.rows)-1 {
			y += d.strip[r.time] + r.height
		}
	}
	for _, r := range d.rows {
		if len(d.labelled[r.time]) == 0 {
			continue
		}
		list := r.tried
		if list == nil {
			list, _, _ = d.placeLabels(r.time, r.height, r.labels)
		} else if slices.ContainsFunc(d.inFlight[r.time], func(a *arrow) bool { return a.span() > 1 }) {
			// The routes of arrows that span several rows are known only now.
			if better, _, fits := d.placeLabels(r.time, r.height, r.labels); fits {
				list = better
			}
		}
		for i := range list { // from row coordinates to diagram coordinates
			list[i].at.Y += d.departure(r.time)
		}
		d.tags[r.time] = list
	}
	for _, a := range d.arrows { // label placement routed them in row coordinates
		d.route(a, d.at)
	}
}

// at returns the y coordinate of a time. A time after the last one is below the last row.
func (d *diagram) at(time int) float64 {
	if i := time - d.First; i < len(d.y) {
		return d.y[max(i, 0)]
	}
	return d.y[len(d.y)-1] + d.strip[d.Last] + d.rows[len(d.rows)-1].height
}

// grouping is how arrows share labels.
type grouping uint8

const (
	byArrow  grouping = iota // one label per arrow
	byFan                    // arrows with the same sender, direction and text share a label
	bySender                 // arrows with the same sender and time share a label
)

// shares reports whether an arrow has the same label as another one.
func (g grouping) shares(a, b *arrow) bool {
	if a.from != b.from || a.faint != b.faint || a.lost != b.lost || a.ending != b.ending || a.copied != b.copied || (a.late > 0) != (b.late > 0) {
		return false
	}
	switch g {
	case byFan:
		return a.to != a.from && b.to != b.from && (a.to > a.from) == (b.to > b.from) && slices.Equal(a.lines, b.lines)
	case bySender:
		return true
	}
	return false
}

// tagsOf returns the labels of a row.
func (d *diagram) tagsOf(time int, g grouping) []tag {
	var list []tag
	for _, a := range d.labelled[time] {
		if i := slices.IndexFunc(list, func(t tag) bool { return g.shares(t.arrows[0], a) }); i >= 0 {
			list[i].arrows = append(list[i].arrows, a)
			for _, l := range a.lines {
				if !slices.Contains(list[i].lines, l) {
					list[i].lines = append(list[i].lines, l)
				}
			}
			continue
		}
		list = append(list, tag{lines: slices.Clone(a.lines), faint: a.faint, lost: a.lost, late: a.delayedOrCopied(), arrows: []*arrow{a}})
	}
	list = slices.DeleteFunc(list, func(t tag) bool { return strings.Join(t.lines, "") == "" })
	for i := range list {
		t := &list[i]
		if len(t.lines) > maxLabelLines {
			t.lines = append(t.lines[:maxLabelLines-1], plus(len(t.lines)-maxLabelLines+1))
		}
		t.w = d.face.WidthOf(t.lines, d.labelSize(), false) + 0.5*d.size
		t.h = d.labelSize() * (scene.Leading*float64(len(t.lines)-1) + scene.Ascent + scene.Descent + 0.1)
	}
	return list
}

// placeLabels positions the labels of a row of a given height, with the row's top at 0. It also returns
// the cost of their crossings, and whether every relevant label found a position.
func (d *diagram) placeLabels(time int, height float64, g grouping) (list []tag, cost float64, fits bool) {
	list = d.tagsOf(time, g)
	w := &placing{diagram: d, height: height, axis: d.margin() - d.size, tags: list, marks: d.obstacles(time, height)}
	at := func(t int) float64 {
		if t <= time {
			return float64(t-time)*height - d.strip[t]
		}
		return float64(t-time) * height
	}
	if d.y != nil {
		at = func(t int) float64 { return d.at(t) - d.departure(time) }
	}
	for _, a := range d.inFlight[time] {
		d.route(a, at)
		w.arrows = append(w.arrows, a)
		if a.lost || len(d.inFlight[time]) <= manyArrows { // the cross or the arrowhead
			w.marks = append(w.marks, scene.Around(a.route[len(a.route)-1], 0.9*d.size, 0.9*d.size))
		}
	}
	order := make([]int, len(list))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(i, j int) int {
		a, b := &list[i], &list[j]
		return cmp.Or(falseFirst(a.faint, b.faint), int(b.w-a.w))
	})
	sweeps := 3
	if len(w.arrows) > manyArrows {
		sweeps = 1
	}
	costs := make([]float64, len(list))
	for range sweeps {
		for _, i := range order {
			list[i].placeLabels = false
			costs[i] = w.place(i)
		}
	}
	fits = true
	for i := range list {
		if !list[i].placeLabels {
			// The label of an irrelevant message may be dropped as a last resort.
			fits = fits && list[i].faint && g == bySender
			continue
		}
		cost += costs[i]
	}
	return list, cost, fits
}
