package chart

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
	*Message // the first of them
	labels   []string
	text     string // the labels, joined
	tuples   []string
	others   []*Message // those after the first
	causes   string     // the faults, joined
	// crosses is set if the receiver sends a message of the same round further down.
	crosses bool
}

// arrowWidth is the width of a message that arrives on time.
const arrowWidth = 0.7

// wave is the arrows under one label: a broadcast, or equal replies on one line with several dots.
type wave []*arrow

// arrows bundles the messages of a round.
func (c *chart) arrows(time int) (list []*arrow) {
	for _, s := range c.sentAt[time] {
		if s.From == s.To {
			continue
		}
		i := slices.IndexFunc(list, func(a *arrow) bool {
			return a.From == s.From && a.To == s.To && a.Marked == s.Marked && a.Fate == s.Fate && a.Arrives == s.Arrives
		})
		if i < 0 {
			i, list = len(list), append(list, &arrow{Message: s})
		} else {
			list[i].others = append(list[i].others, s)
		}
		list[i].labels = append(list[i].labels, s.Label)
		list[i].tuples = append(list[i].tuples, s.Tuple)
		if !strings.Contains(list[i].causes, s.Faults) {
			list[i].causes = strings.TrimSpace(list[i].causes + " " + s.Faults)
		}
	}
	for _, a := range list {
		a.text = strings.Join(a.labels, ", ")
	}
	return list
}

// waves groups the messages of a round into lines. A node's sends come before its receipts, because
// it reads those only in the next round. If no order of the lines achieves that, the messages cross.
func (c *chart) waves(time int) (ordered []wave) {
	arrows := c.arrows(time)
	var waves []wave
	for _, a := range arrows {
		alike := func(b *arrow) bool { return b.text == a.text && b.Marked == a.Marked }
		broadcast := func(a *arrow) bool {
			return slices.ContainsFunc(arrows, func(b *arrow) bool {
				return b != a && b.From == a.From && b.Broadcast == a.Broadcast && alike(b)
			})
		}
		i := slices.IndexFunc(waves, func(w wave) bool {
			if broadcast(a) || broadcast(w[0]) {
				return alike(w[0]) && w[0].From == a.From && w[0].Broadcast == a.Broadcast
			}
			return alike(w[0]) && w[0].To == a.To && w[0].Fate == a.Fate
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
		for _, a := range ordered[len(ordered)-1] {
			a.crosses = slices.ContainsFunc(waves, wave{a}.reaches)
		}
	}
	return ordered
}

// reaches reports whether a wave delivers to a sender of another.
func (w wave) reaches(other wave) bool {
	return slices.ContainsFunc(w, func(a *arrow) bool {
		return !a.Lost && !a.Bends && slices.ContainsFunc(other, func(b *arrow) bool { return b.From == a.To })
	})
}

func (w wave) messages() (list []*Message) {
	for _, a := range w {
		list = append(list, a.Message)
	}
	return list
}

// facts returns the tuples of all messages of a wave. The lost ones come last, because the label has
// the colour of those that arrive.
func (w wave) facts() []string {
	var arriving, lost []string
	for _, a := range w {
		if a.Lost {
			lost = slices.Concat(lost, factsOf(a.Message), factsOf(a.others...))
		} else {
			arriving = slices.Concat(arriving, factsOf(a.Message), factsOf(a.others...))
		}
	}
	return append(arriving, lost...)
}

func factsOf(messages ...*Message) (list []string) {
	for _, m := range messages {
		if m.Fact != "" {
			list = append(list, m.Fact)
		}
	}
	return list
}

// buffering returns the remarks on the messages that wait at a paused receiver, with a leading space.
func (w wave) buffering() (text string) {
	differs := func(a *arrow) bool { return a.Buffering != w[0].Buffering }
	if w[0].Buffering != "" && !slices.ContainsFunc(w, differs) {
		return " (" + w[0].Buffering + ")"
	}
	for _, a := range w {
		remark := " (" + a.To + ": " + a.Buffering + ")"
		if a.Buffering != "" && !strings.Contains(text, remark) {
			text += remark
		}
	}
	return text
}

// flight is a late or crossing message on its way down a channel between two lifelines.
type flight struct {
	*arrow
	start  scene.Point
	corner scene.Point
	landed bool
}

// crossings counts the flights that pass through a horizontal range.
func (c *chart) crossings(left, right float64) (n int) {
	for _, f := range c.flights {
		if !f.landed && left-0.2*c.Em < f.corner.X && f.corner.X < right+0.2*c.Em {
			n++
		}
	}
	return n
}

// channel returns a free position between a late message's receiver and the lifeline before it.
func (c *chart) channel(a *arrow) float64 {
	toward := math.Copysign(1, c.x(a.From)-c.x(a.To))
	if a.crosses {
		return c.x(a.To) + toward*math.Min(1.3*c.Em, 0.4*c.lane)
	}
	for _, share := range c.shares {
		if x := c.x(a.To) + toward*share*c.lane; c.crossings(x, x) == 0 {
			return x
		}
	}
	return c.x(a.To) + toward*0.5*c.lane
}

func (c *chart) wave(w wave) {
	left, right := math.Inf(1), math.Inf(-1)
	lost := true
	for _, a := range w {
		end := c.x(a.To)
		if a.Bends {
			end = c.channel(a)
		}
		left, right = min(left, c.x(a.From), end), max(right, c.x(a.From), end)
		lost = lost && a.Lost
	}
	colour, label := c.Chain, w[0].text
	if lost {
		colour = c.Bad
	} else if !w[0].Marked && !slices.ContainsFunc(w, func(a *arrow) bool { return !a.Faded }) {
		colour = lighter(colour)
		c.shows["faded"] = true
	}
	for _, a := range w {
		if a.Resent && lost && len(w) == 1 {
			label += " (" + a.Fate + ")"
		} else if a.Resent {
			label += " (" + a.To + ": " + a.Fate + ")"
		}
	}
	label += w.buffering()
	ink := colour
	if w[0].Marked {
		ink = c.Ink
	}
	text := c.Wrap(label, false, ink, c.room(), c.NextNumber(w[0].Marked))
	c.shows["input"] = c.shows["input"] || w[0].Signed
	half := 0.3 * c.Em
	labelBox := func(x float64) scene.Box { return Box(x-c.Em/2, -text.H-0.34*c.Em, text.W+c.Em, text.H) }
	stroke := Box(left, -half, right-left, 2.2*half+c.deepest(w.messages()))
	x := c.labelLeft(w, left, right, text.W, func(x float64) float64 { return c.drop(labelBox(x), stroke) })
	y := c.place(labelBox(x), stroke)
	c.label(text, x, y+labelBox(x).Y0, w[0].Marked, Attributes("sender", w[0].From), w.facts()...)

	c.loops(w, y, c.Pen(colour, 0.55))

	// Lost and late arrows come first, so that the line of those that arrive covers them.
	arrows := slices.Clone(w)
	slices.SortStableFunc(arrows, func(a, b *arrow) int {
		return count(!a.Lost && !a.Bends) - count(!b.Lost && !b.Bends)
	})
	for _, a := range arrows {
		y := y + c.depth(a.Message, w.messages())
		from, to := Point(c.x(a.From), y), Point(c.x(a.To), y)
		if a.Bends || a.crosses {
			c.flights = append(c.flights, &flight{arrow: a, start: from, corner: Point(c.channel(a), y)})
		} else {
			c.message(a, []scene.Point{from, to}, c.Pen(colour, arrowWidth), false)
		}
	}
}

// loops draws a ring for each message of a wave that a node sends to itself.
func (c *chart) loops(w wave, y float64, pen scene.Pen) {
	sent := c.sentAt[w[0].Sent]
	for _, s := range sent {
		if s.From != s.To {
			continue
		}
		broadcast := slices.ContainsFunc(sent, func(m *Message) bool { return m.From == s.From && s.goesWith(m) })
		if slices.ContainsFunc(w, func(a *arrow) bool {
			first := *a.Message
			first.Label = s.Label
			return slices.Contains(a.labels, s.Label) && s.goesWith(&first) && (a.From == s.From) == broadcast
		}) {
			ring := scene.Circle(Point(c.x(s.From), y), 0.36*c.Em).Drawn(pen)
			c.lines = append(c.lines, scene.Item{
				Class: "self", Title: s.Label + " → " + s.To, Data: Attributes("faults", s.Faults),
				Tuples: factsOf(s), Shapes: []scene.Shape{ring},
			})
			c.shows["self"] = true
		}
	}
}

// goesWith reports whether a message to its own sender is like one that the node sends or gets.
func (m *Message) goesWith(other *Message) bool {
	return other.From != other.To && other.Sent == m.Sent && other.Label == m.Label && !m.Marked && m.Fate == "" &&
		(other.From == m.From || (other.To == m.From && !other.Bends))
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
	gap, sender := 0.45*c.Em, c.x(w[0].From)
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
	for _, f := range c.flights { // beside a bent arrow, if a good part of the label is still above its own line
		for _, x := range []float64{f.corner.X + gap, f.corner.X - gap - width} {
			above := math.Min(right, x+width) - math.Max(left, x)
			if !f.landed && c.crossings(left, right) > 0 && above >= 0.5*math.Min(width, right-left) {
				candidates = append(candidates, x)
			}
		}
	}
	best, least := 0.0, math.Inf(1)
	for _, x := range candidates {
		x = c.inside(x, width)
		away := max(0, x-sender, sender-x-width) / c.W // a label far from its sender is harder to find
		if cost := drop(x) + 2*c.Em*(away+5*float64(c.crossings(x, x+width))); cost < least-0.01 {
			best, least = x, cost
		}
	}
	return best
}

// label draws the text of a message on the ground of its round, which hides the lifelines.
func (c *chart) label(text Block, x, y float64, marked bool, data []scene.Attribute, tuples ...string) {
	ground := scene.Rectangle(Box(x-0.1*c.Em, y, text.W+0.2*c.Em, text.H), 0).Filled(c.ground)
	c.hidden += c.crossings(x+0.2*c.Em, x+text.W-0.2*c.Em)
	class := "label"
	if marked {
		ground = ground.Filled(c.Mark)
		class += " marked"
	}
	shapes := append([]scene.Shape{ground}, c.Text(text, x, y)...)
	c.boxes = append(c.boxes, scene.Item{Class: class, Data: data, Tuples: tuples, Shapes: shapes})
}

// enterFlights updates the messages that are under way at the start of a round.
func (c *chart) enterFlights(time int) {
	for _, f := range c.flights {
		if f.landed && f.Bends {
			c.lastLanding = max(c.lastLanding, f.Arrives)
		}
	}
	c.flights = slices.DeleteFunc(c.flights, func(f *flight) bool { return f.landed })
	for _, s := range c.arrivingAt[time] { // those that were sent before the first round that is drawn
		if s.Bends && !c.Within(s.Sent) && s.From != s.To {
			a := &arrow{Message: s, text: s.Label, causes: s.Faults, tuples: []string{s.Tuple}}
			from := Point(c.channel(a), c.header)
			c.flights = append(c.flights, &flight{arrow: a, start: from, corner: from})
		}
	}
	slices.SortStableFunc(c.flights, func(a, b *flight) int { return a.Sent - b.Sent })
}

// land draws the late messages of a round that are lost, or those that are not. Each has a label beside its arrival.
func (c *chart) land(time int, lost bool) {
	for _, f := range c.flights {
		if f.Arrives != time || f.landed || f.crosses || f.Lost != lost {
			continue
		}
		f.landed = true
		channel, receiver := f.corner.X, c.x(f.To)
		left, right := math.Min(channel, receiver), math.Max(channel, receiver)
		text, x := c.landingLabel(f, left, right)
		y := c.place(Box(x, -c.Em/2, text.W, text.H), Box(left, -0.3*c.Em, right-left, text.H-0.4*c.Em))
		if text.W > 0 {
			c.label(text, x, y-c.Em/2, false, Attributes("sender", f.From), wave{f.arrow}.facts()...)
		}
		c.message(f.arrow, []scene.Point{f.start, f.corner, Point(channel, y), Point(receiver, y)}, c.latePen(f.arrow), true)
	}
}

// landingLabel returns the text at the arrival of a late message, and its left edge. It is beside the
// corner, unless it hides fewer late messages or needs fewer lines beyond the arrowhead.
func (c *chart) landingLabel(f *flight, left, right float64) (best Block, bestX float64) {
	gap, least := 0.4*c.Em, math.MaxInt
	cornerIsLeft := f.corner.X < c.x(f.To)
	for _, before := range []bool{cornerIsLeft, !cornerIsLeft} {
		room := c.W - right - gap - 0.15*c.Em
		if before {
			room = left - gap - c.gutter
		}
		text := c.Wrap(c.landing(f), false, c.latePen(f.arrow).Colour, room, "")
		x := right + gap
		if before {
			x = left - gap - text.W
		}
		if cost := 100*count(c.inside(x, text.W) != x) + 2*c.crossings(x, x+text.W) + len(text.Lines); cost < least {
			best, bestX, least = text, c.inside(x, text.W), cost
		}
	}
	return best, bestX
}

// landCrossing ends the crossing messages of a round, below the sends of their receivers.
func (c *chart) landCrossing() {
	heights := map[float64]float64{} // by channel
	for _, f := range c.flights {
		if !f.crosses || f.landed {
			continue
		}
		f.landed = true
		channel, receiver := f.corner.X, c.x(f.To)
		y, placed := heights[channel]
		if !placed {
			y = c.place(Box(math.Min(channel, receiver), -0.1*c.Em, math.Abs(channel-receiver), 0.35*c.Em))
			heights[channel] = y
		}
		route := []scene.Point{f.start, f.corner, Point(channel, y), Point(receiver, y)}
		c.message(f.arrow, route, c.Pen(c.Chain, arrowWidth), false)
	}
}

// landing returns the text at the arrival of a late message. It needs no name if no other is under way.
func (c *chart) landing(f *flight) string {
	name := f.Landing + f.text + c.origin(f)
	if f.Duplicate {
		return name
	}
	isEvident := f.Delay != "" || f.Arrives == f.Sent+1
	if isEvident && c.Within(f.Sent) && c.lastLanding <= f.Sent && !slices.ContainsFunc(c.flights, func(other *flight) bool {
		return other != f && other.Bends && other.Arrives > f.Sent
	}) {
		return f.Delay
	}
	return strings.TrimSuffix(name+", "+strings.ReplaceAll(f.Delay, " ", "\u00a0"), ", ")
}

// origin names the sender of a late message whose channel is not next to that sender's lifeline.
func (c *chart) origin(f *flight) string {
	if math.Abs(c.x(f.From)-f.corner.X) < c.lane {
		return ""
	}
	return c.word(" from ", " ← ") + f.From
}

func (c *chart) latePen(a *arrow) scene.Pen {
	if a.Duplicate {
		return c.Pen(c.Bad, 0.8, 4, 1.2)
	}
	if !a.Faulty {
		return c.Pen(c.Chain, arrowWidth)
	}
	return c.Pen(c.Bad, 0.8)
}

// landRemaining lets the messages that arrive after the last round leave the chart.
func (c *chart) landRemaining() {
	for _, f := range c.flights {
		if !f.landed {
			c.message(f.arrow, []scene.Point{f.start, f.corner, Point(f.corner.X, c.bottom)}, c.latePen(f.arrow), true)
		}
	}
}

// message draws an arrow along a route. A late one goes behind the others.
func (c *chart) message(a *arrow, route []scene.Point, pen scene.Pen, late bool) {
	class, last := "message", len(route)-1
	from, tip := route[0], route[last]
	end := c.arrowhead(route[last-1], tip, pen.Colour)
	stroke := slices.Clone(route)
	stroke[last] = tip.Between(route[last-1], math.Min(1, 0.4*c.Em/math.Max(tip.Distance(route[last-1]), 0.01)))
	if a.Lost {
		class, end, pen, stroke = class+" lost", c.cross(tip), c.Pen(c.Bad, 0.6, 2, 1.5), route
		c.shows["lost"] = true
	} else if late {
		class += " late"
	}
	path := scene.Polyline(stroke...).Drawn(pen)
	sender, receiver := a.From, a.To
	tuples, _ := json.Marshal(a.tuples) // strings always encode
	id := c.earlier + len(c.late) + len(c.lines)
	ends := [2]string{fmt.Sprint("from ", id), fmt.Sprint("to ", id)}
	items := []scene.Item{{
		Class: class,
		Title: strings.TrimSpace(fmt.Sprintf("%s\n%s@%d → %s@%d %s",
			a.text, sender, a.Sent, receiver, a.Arrives, a.causes)),
		Data: Attributes("from", sender, "to", receiver, "sent", strconv.Itoa(a.Sent),
			"arrives", strconv.Itoa(a.Arrives), "messages", string(tuples), "faults", a.causes),
		Tuples: wave{a}.facts(),
		Shapes: []scene.Shape{path, end, scene.Circle(from, 0.2*c.Em).Filled(pen.Colour)},
		Edge:   &scene.Edge{From: ends[0], To: ends[1], Label: a.text, Route: path, Style: pen, Arrow: !a.Lost},
	}}
	if a.Buffering != "" {
		items[0].Data = append(items[0].Data, Attributes("read", strconv.Itoa(a.Read))...)
	}
	for i, p := range []scene.Point{from, tip} {
		items = append(items, scene.Item{Class: "event", Node: &scene.Node{ID: ends[i], Box: scene.Around(p, 1, 1), Form: "point"}})
	}
	if late {
		slices.Reverse(items)
		c.late = append(c.late, items...)
	} else {
		c.lines = append(c.lines, items...)
	}
}
