// Package lamport draws a trace as a space-time diagram, with a vertical lifeline for each node,
// time running down, and an arrow for each message.
//
//	●───▶   a message with its label; irrelevant messages are faint
//	●──✗    a lost message: dashed, and ending early or at a node that is down
//	●╲▶     a delayed message; a duplicate starts at the original's send; one that arrives
//	        after the last time leaves the diagram
//	†       a crash, after which the lifeline is dashed
//	down    an outage: a gap in the lifeline until the restart
//	▸│      an input
//	[+ p]   a state change, between the arrivals and the sends of its round
//	░       a partition
//	[times] a fold: a caption across the lanes for steps that are not drawn
//
// Messages with the same sender, receiver and time share an arrow. Labels lie beside their
// arrows and cover neither each other nor any arrow. A label without such a place moves to its
// sender's lifeline (labels.go), and a box that is too wide there gets a number, which is explained
// below the diagram (strip.go). The outcomes are below the last time, each under its node.
package lamport

import (
	"maps"
	"math"
	"slices"

	"molly/viz"
	"molly/viz/internal/formula"
	"molly/viz/scene"
)

// Options configure a diagram.
type Options struct {
	scene.Style
	// Details adds the message payloads to the labels.
	Details bool
	// Strong omits the irrelevant (faint) messages.
	Strong bool
	// Times are the first and last time to draw; 0 selects the trace's own bound.
	Times [2]int
	// Every draws every round, including those without events.
	Every bool
	// Height, if not 0, is the height in points above which Draw tries more compact layouts.
	Height float64
}

// part returns the window of a trace that the options select.
func (o Options) part(t viz.Trace) viz.Trace {
	if o.Every {
		t.Quiet = 0
	}
	first, last := o.Times[0], o.Times[1]
	if last == 0 {
		last = t.Last
	}
	return t.Window(first, last)
}

// Draw returns the diagram of a trace. If it cannot fit the requested width, it is as narrow as
// possible.
func Draw(t viz.Trace, o Options) *scene.Scene {
	whole := t
	t = o.part(t)
	draw := func(c candidate) (*scene.Scene, bool) {
		d := planned(t, c.Options, c.setting, busy(t))
		d.windowed = t.Last < whole.Last || t.Unfinished
		if !d.fits() {
			return nil, false
		}
		d.settle(d.heights())
		d.paint()
		return d.finished(), true
	}
	if o.Width <= 0 && o.Height <= 0 {
		s, _ := draw(candidate{o, natural(), false})
		return s
	}
	return fitted(candidates(o, false), draw)
}

// DrawTitled is like Draw, with an author's title, which may contain LaTeX math between dollar signs.
func DrawTitled(t viz.Trace, title string, o Options) *scene.Scene {
	var formulas formula.Table
	t.Title = formulas.Embed(title)
	return formulas.Resolve(Draw(t, o))
}

// Compare draws two traces side by side with their times aligned, and marks the first time at which
// they differ. If the width is too small, the second trace goes below the first.
func Compare(left, right viz.Trace, o Options) *scene.Scene {
	end := max(left.Last, right.Last)
	left, right = aligned(o.part(left), o.part(right))
	both := busy(left)
	maps.Copy(both, busy(right))
	draw := func(c candidate) (*scene.Scene, bool) {
		gap := 2 * c.Points()
		if c.Width > 0 && !c.stacked {
			c.Width = (c.Width - gap) / 2
		}
		l, r := planned(left, c.Options, c.setting, both), planned(right, c.Options, c.setting, both)
		l.windowed, r.windowed = left.Last < end, right.Last < end
		if !l.fits() || !r.fits() {
			return nil, false
		}
		top := max(l.top, r.top)
		if !c.stacked {
			l.top, r.top = top, top
		}
		heights, others := l.heights(), r.heights()
		for time, height := range r.strip {
			l.strip[time] = max(l.strip[time], height)
		}
		r.strip = l.strip
		for i := range heights {
			heights[i] = max(heights[i], others[i])
		}
		l.settle(heights)
		r.settle(heights)
		l.paint()
		r.paint()
		if c.stacked {
			return scene.Below(l.finished(), r.finished(), gap/2), true
		}
		return scene.Beside(l.finished(), r.finished(), gap), true
	}
	if o.Width <= 0 && o.Height <= 0 {
		s, _ := draw(candidate{o, natural(), false})
		return s
	}
	beside := candidates(o, false)
	if o.Width <= 0 {
		return fitted(beside, draw)
	}
	lanes := float64(max(len(left.Nodes), len(right.Nodes)) + 1)
	beside = slices.DeleteFunc(beside, func(c candidate) bool { // prefer stacking to close lanes
		return c.packed && o.Width/2 < lanes*comfortable*c.Points()
	})
	return fitted(append(beside, candidates(o, true)...), draw)
}

// comfortable is the distance between lanes, in font sizes, at which most labels fit their arrows.
const comfortable = 5.5

// aligned gives two traces the same times, and marks the first one at which they differ.
func aligned(left, right viz.Trace) (viz.Trace, viz.Trace) {
	first := min(left.First, right.First)
	last := max(left.Last, right.Last)
	for _, m := range slices.Concat(left.Messages, right.Messages) {
		if !m.Lost && m.Ending != viz.AfterEnd {
			last = max(last, m.Arrives)
		}
	}
	left.First, left.Last = first, last
	right.First, right.Last, right.Quiet = first, last, left.Quiet
	if time, differ := difference(left, right); differ {
		left.Marks = append(slices.Clip(left.Marks), viz.Mark{Time: time})
		right.Marks = append(slices.Clip(right.Marks), viz.Mark{Time: time})
	}
	return left, right
}

// busy returns the times that have events.
func busy(t viz.Trace) map[int]bool {
	times := map[int]bool{}
	until := map[int]int{} // by send time: the latest arrival
	for _, m := range t.Messages {
		last := max(m.Arrives, m.Sent+1)
		if m.Ending == viz.AfterEnd {
			last = min(last, max(t.Last, m.Sent+1))
		}
		until[m.Sent] = max(until[m.Sent], last)
	}
	time := math.MinInt
	for _, sent := range slices.Sorted(maps.Keys(until)) {
		for time = max(time, sent); time <= until[sent]; time++ {
			times[time] = true
		}
	}
	for _, c := range t.Crashes {
		times[c.Time] = true
	}
	for _, o := range slices.Concat(t.Outages, t.Pauses) {
		times[o.From], times[o.Until] = true, true
	}
	for _, in := range t.Inputs {
		times[in.Time] = true
	}
	for _, c := range t.Changes {
		times[c.Time] = true
	}
	for _, m := range t.Marks {
		times[m.Time] = true
	}
	return times
}

// difference returns the first time at which one trace has an event that the other lacks.
func difference(left, right viz.Trace) (time int, differ bool) {
	count := map[any]int{}
	when := map[any]int{}
	gather := func(t viz.Trace, sign int) {
		for _, m := range t.Messages {
			m.Faint, m.Cause = false, ""
			count[m] += sign
			when[m] = m.Sent
		}
		for _, c := range t.Crashes {
			count[c] += sign
			when[c] = c.Time
		}
		for _, o := range slices.Concat(t.Outages, t.Pauses) {
			count[o] += sign
			when[o] = o.From
		}
		for _, in := range t.Inputs {
			count[in] += sign
			when[in] = in.Time
		}
	}
	gather(left, 1)
	gather(right, -1)
	for what, n := range count {
		if n != 0 && (!differ || when[what] < time) {
			time, differ = when[what], true
		}
	}
	return time, differ
}
