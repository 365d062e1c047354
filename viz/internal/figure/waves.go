package figure

import (
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"molly/viz/scene"
)

// arrow is the messages that one node sends to another in a round, and that have the same fate.
type arrow struct {
	*message // the first of them
	labels   []string
	text     string // the labels, joined
	tuples   []string
	causes   string // the faults, joined
	bold     bool
}

// wave is one horizontal line: a broadcast with several heads, or equal replies with several dots.
type wave []*arrow

// arrows bundles the messages of a round.
func (c *chart) arrows(time int) (list []*arrow) {
	for _, s := range c.messages {
		if s.sent != time || s.from == s.to {
			continue
		}
		i := slices.IndexFunc(list, func(a *arrow) bool {
			return a.from == s.from && a.to == s.to && a.marked == s.marked && a.fate == s.fate && a.arrives == s.arrives
		})
		if i < 0 {
			i, list = len(list), append(list, &arrow{message: s})
		}
		list[i].labels = append(list[i].labels, s.label)
		list[i].tuples = append(list[i].tuples, s.tuple)
		list[i].bold = list[i].bold || s.chain
		if !strings.Contains(list[i].causes, s.faults) {
			list[i].causes = strings.TrimSpace(list[i].causes + " " + s.faults)
		}
	}
	for _, a := range list {
		a.text = strings.Join(a.labels, ", ")
	}
	return list
}

// waves groups the messages of a round into lines. A node's sends come before its receipts if
// possible, because it reads those only in the next round.
func (c *chart) waves(time int) (ordered []wave) {
	arrows := c.arrows(time)
	var waves []wave
	for _, a := range arrows {
		alike := func(b *arrow) bool { return b.text == a.text && b.marked == a.marked }
		broadcast := func(a *arrow) bool {
			return slices.ContainsFunc(arrows, func(b *arrow) bool { return b != a && b.from == a.from && alike(b) })
		}
		i := slices.IndexFunc(waves, func(w wave) bool {
			if broadcast(a) || broadcast(w[0]) {
				return alike(w[0]) && w[0].from == a.from
			}
			return alike(w[0]) && w[0].to == a.to && w[0].fate == a.fate
		})
		if i < 0 {
			waves = append(waves, wave{a})
		} else {
			waves[i] = append(waves[i], a)
		}
	}
	for len(waves) > 0 {
		i := max(0, slices.IndexFunc(waves, func(w wave) bool {
			return !slices.ContainsFunc(waves, func(other wave) bool { return other[0] != w[0] && w.reaches(other) })
		}))
		ordered = append(ordered, waves[i])
		waves = slices.Delete(waves, i, i+1)
	}
	return ordered
}

// reaches reports whether a wave delivers to a sender of another.
func (w wave) reaches(other wave) bool {
	return slices.ContainsFunc(w, func(a *arrow) bool {
		return !a.lost && !a.bends && slices.ContainsFunc(other, func(b *arrow) bool { return b.from == a.to })
	})
}

// flight is a late message on its way down a channel between two lifelines.
type flight struct {
	*arrow
	start  scene.Point
	corner scene.Point
	landed bool
}

// crossings counts the flights that pass through a horizontal range.
func (c *chart) crossings(left, right float64) (n int) {
	for _, f := range c.flights {
		if !f.landed && left-0.2*c.em < f.corner.X && f.corner.X < right+0.2*c.em {
			n++
		}
	}
	return n
}

// channel returns a free position between a late message's receiver and the lifeline before it.
func (c *chart) channel(a *arrow) float64 {
	toward := math.Copysign(1, c.x(a.from)-c.x(a.to))
	for _, share := range c.shares {
		if x := c.x(a.to) + toward*share*c.lane; c.crossings(x, x) == 0 {
			return x
		}
	}
	return c.x(a.to) + toward*0.5*c.lane
}

func (c *chart) wave(w wave) {
	left, right := math.Inf(1), math.Inf(-1)
	lost, chain := true, false
	for _, a := range w {
		end := c.x(a.to)
		if a.bends {
			end = c.channel(a)
		}
		left, right = min(left, c.x(a.from), end), max(right, c.x(a.from), end)
		lost, chain = lost && a.lost, chain || a.bold
	}
	colour, width, label := c.soft, 0.55, w[0].text
	if lost {
		colour = c.bad
	} else if chain {
		colour, width = c.chain, 1
	}
	for _, a := range w {
		if a.resent && lost && len(w) == 1 {
			label += " (" + a.fate + ")"
		} else if a.resent {
			label += " (" + a.to + ": " + a.fate + ")"
		}
	}
	ink := colour
	if colour == c.soft || w[0].marked {
		ink = c.ink
	}
	text := c.wrap(label, chain, ink, c.room(), c.number(w[0].marked))
	half := 0.3 * c.em
	labelBox := func(x float64) scene.Box { return box(x-c.em/2, -text.h-0.24*c.em, text.w+c.em, text.h) }
	stroke := box(left, -half, right-left, 2.2*half)
	x := c.labelLeft(w, left, right, text.w, func(x float64) float64 { return c.drop(labelBox(x), stroke) })
	y := c.place(labelBox(x), stroke)
	c.label(text, x, y+labelBox(x).Y0, w[0].marked, attributes("sender", w[0].from))

	c.loops(w, y, c.pen(colour, 0.55))

	// Lost and late arrows come first, so that the line of those that arrive covers them.
	arrows := slices.Clone(w)
	slices.SortStableFunc(arrows, func(a, b *arrow) int {
		return count(!a.lost && !a.bends) - count(!b.lost && !b.bends)
	})
	for _, a := range arrows {
		from, to := point(c.x(a.from), y), point(c.x(a.to), y)
		if a.bends {
			c.flights = append(c.flights, &flight{arrow: a, start: from, corner: point(c.channel(a), y)})
		} else {
			c.message(a, []scene.Point{from, to}, c.pen(colour, width), false)
		}
	}
}

// loops draws a ring for each message of a wave that a node sends to itself.
func (c *chart) loops(w wave, y float64, pen scene.Pen) {
	for _, s := range c.messages {
		if s.from != s.to || s.sent != w[0].sent {
			continue
		}
		broadcast := slices.ContainsFunc(c.messages, func(m *message) bool { return m.from == s.from && s.goesWith(m) })
		if slices.ContainsFunc(w, func(a *arrow) bool {
			first := *a.message
			first.label = s.label
			return slices.Contains(a.labels, s.label) && s.goesWith(&first) && (a.from == s.from) == broadcast
		}) {
			ring := scene.Circle(point(c.x(s.from), y), 0.36*c.em).Drawn(pen)
			c.lines = append(c.lines, scene.Item{Class: "self", Title: s.label + " → " + s.to, Data: attributes("faults", s.faults), Shapes: []scene.Shape{ring}})
			c.shows["self"] = true
		}
	}
}

// goesWith reports whether a message to its own sender is like one that the node sends or gets.
func (m *message) goesWith(other *message) bool {
	return other.from != other.to && other.sent == m.sent && other.label == m.label && !m.marked && m.fate == "" &&
		(other.from == m.from || other.to == m.from && !other.bends)
}

func count(condition bool) int {
	if condition {
		return 1
	}
	return 0
}

// labelLeft puts a label next to its sender, unless another place along the line is higher or is
// clear of a late message.
func (c *chart) labelLeft(w wave, left, right, width float64, drop func(float64) float64) float64 {
	gap, sender := 0.45*c.em, c.x(w[0].from)
	candidates := []float64{(left + right - width) / 2}
	if width < right-left-gap {
		candidates = []float64{left + gap, right - gap - width}
		if sender > left {
			candidates = []float64{math.Max(sender-gap-width, left+gap), left + gap, right - gap - width}
		}
		for x := left + gap; x+width < right-gap; x += c.lane / 4 {
			candidates = append(candidates, x)
		}
	} else {
		candidates = append(candidates, left+gap, right-gap-width)
	}
	best, least := 0.0, math.Inf(1)
	for _, x := range candidates {
		x = c.inside(x, width)
		away := max(0, x-sender, sender-x-width) / c.width // a label far from its sender is harder to find
		if cost := drop(x) + 2*c.em*(away+5*float64(c.crossings(x, x+width))); cost < least-0.01 {
			best, least = x, cost
		}
	}
	return best
}

// label draws the text of a message on the ground of its round, which hides the lifelines.
func (c *chart) label(text block, x, y float64, marked bool, data []scene.Attribute) {
	ground := scene.Rectangle(box(x-0.1*c.em, y, text.w+0.2*c.em, text.h), 0).Filled(c.ground)
	c.hidden += c.crossings(x+0.2*c.em, x+text.w-0.2*c.em)
	class := "label"
	if marked {
		ground = ground.Filled(c.mark)
		class += " marked"
	}
	c.boxes = append(c.boxes, scene.Item{Class: class, Data: data, Shapes: append([]scene.Shape{ground}, c.text(text, x, y)...)})
}

// land draws the late messages that arrive in a round. Each repeats its label beside its arrival.
func (c *chart) land(time int) {
	for _, s := range c.messages { // those that were sent before the first round that is drawn
		if s.bends && s.arrives == time && !c.within(s.sent) && s.from != s.to {
			a := &arrow{message: s, text: s.label, causes: s.faults, tuples: []string{s.tuple}}
			from := point(c.channel(a), 1.55*c.em)
			c.flights = append(c.flights, &flight{arrow: a, start: from, corner: from})
		}
	}
	for _, f := range c.flights {
		if f.arrives != time || f.landed {
			continue
		}
		f.landed = true
		channel, receiver := f.corner.X, c.x(f.to)
		left, right, gap := math.Min(channel, receiver), math.Max(channel, receiver), 0.4*c.em
		before, after := left-gap-c.gutter, c.width-right-gap
		text := c.wrap(f.landing+f.text, false, c.latePen(f.arrow).Colour, math.Max(before, after), "")
		sides := []float64{right + gap, left - gap - text.w} // beside the corner if possible
		if channel < receiver {
			slices.Reverse(sides)
		}
		x := c.inside(slices.MinFunc(sides, func(a, b float64) int {
			cost := func(x float64) int { return 100*count(c.inside(x, text.w) != x) + c.crossings(x, x+text.w) }
			return cost(a) - cost(b)
		}), text.w)
		y := c.place(box(x, -c.em/2, text.w, text.h), box(left, -0.3*c.em, right-left, 0.6*c.em))
		c.label(text, x, y-c.em/2, false, attributes("sender", f.from))
		c.message(f.arrow, []scene.Point{f.start, f.corner, point(channel, y), point(receiver, y)}, c.latePen(f.arrow), true)
	}
}

func (c *chart) latePen(a *arrow) scene.Pen {
	if a.duplicate {
		return c.pen(c.bad, 0.8, 4, 1.2)
	}
	if !a.faulty {
		return c.pen(c.soft, 0.55)
	}
	return c.pen(c.bad, 0.8)
}

// landRemaining lets the messages that arrive after the last round leave the chart.
func (c *chart) landRemaining() {
	for _, f := range c.flights {
		if !f.landed {
			c.message(f.arrow, []scene.Point{f.start, f.corner, point(f.corner.X, c.bottom)}, c.latePen(f.arrow), true)
		}
	}
}

// message draws an arrow along a route. A late one goes behind the others.
func (c *chart) message(a *arrow, route []scene.Point, pen scene.Pen, late bool) {
	class, last := "message", len(route)-1
	from, tip := route[0], route[last]
	end := c.arrowhead(route[last-1], tip, pen.Colour)
	stroke := slices.Clone(route)
	stroke[last] = tip.Between(route[last-1], math.Min(1, 0.4*c.em/math.Max(tip.Distance(route[last-1]), 0.01)))
	if a.lost {
		class, end, pen, stroke = class+" lost", c.cross(tip), c.pen(c.bad, 0.6, 2, 1.5), route
		c.shows["lost"] = true
	} else if late {
		class += " late"
	}
	path := scene.Polyline(stroke...).Drawn(pen)
	sender, receiver := a.from, a.to
	tuples, _ := json.Marshal(a.tuples) // strings always encode
	ends := [2]string{fmt.Sprint("from ", len(c.lines)), fmt.Sprint("to ", len(c.lines))}
	items := []scene.Item{{
		Class: class,
		Title: strings.TrimSpace(fmt.Sprintf("%s\n%s@%d → %s@%d %s",
			a.text, sender, a.sent, receiver, a.arrives, a.causes)),
		Data: attributes("from", sender, "to", receiver, "sent", strconv.Itoa(a.sent),
			"arrives", strconv.Itoa(a.arrives), "messages", string(tuples), "faults", a.causes),
		Shapes: []scene.Shape{path, end, scene.Circle(from, 0.2*c.em).Filled(pen.Colour)},
		Edge:   &scene.Edge{From: ends[0], To: ends[1], Label: a.text, Route: path, Style: pen, Arrow: !a.lost},
	}}
	for i, p := range []scene.Point{from, tip} {
		items = append(items, scene.Item{Class: "event", Node: &scene.Node{ID: ends[i], Box: scene.Around(p, 1, 1), Form: "point"}})
	}
	if late {
		c.lines = append(items, c.lines...)
	} else {
		c.lines = append(c.lines, items...)
	}
}
