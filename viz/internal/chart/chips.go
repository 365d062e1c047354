package chart

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"molly/viz/internal/caption"
	"molly/viz/scene"
)

// stacked returns the boxes that go before the messages of a round, or after them.
func (c *chart) stacked(time int, last bool) []Chip {
	var stacks [][]Chip
	for _, node := range c.Nodes {
		var stack []Chip
		for _, next := range c.chipsAt[time] {
			switch top := len(stack) - 1; {
			case next.Nodes[0] != node || next.Last != last:
			case next.Absence == Back:
				stack = slices.Insert(stack, 0, next)
			case top >= 0 && c.joins(stack[top], next):
				if stack[top].Removes && next.Adds { // otherwise the minus would seem to cover it
					next.Text = "+" + next.Text
				}
				stack[top].Removes = stack[top].Removes || next.Removes
				stack[top].Text = joined(stack[top].Text, next.Text)
				stack[top].Faults = strings.TrimSpace(stack[top].Faults + " " + next.Faults)
				stack[top].Tuples = slices.Concat(stack[top].Tuples, next.Tuples)
			default:
				stack = append(stack, next)
			}
		}
		stacks = append(stacks, stack)
	}
	return c.interleave(stacks)
}

// selfMessages returns a box for each message to its own sender that no wave shows.
func (c *chart) selfMessages() (list []Chip) {
	for _, m := range c.Messages {
		if m.From == m.To && !slices.ContainsFunc(c.sentAt[m.Sent], m.goesWith) {
			text := strings.TrimSpace(m.Label + " → " + m.To + " " + m.Fate)
			list = append(list, Chip{
				Nodes: []string{m.From}, Time: m.Sent, Text: text, Class: "input",
				Faults: m.Faults, Tuples: factsOf(m), Marked: m.Marked, Signed: m.Signed,
			})
		}
	}
	return list
}

// joined joins two texts. A comma would be ambiguous after the values of a keyed relation.
func joined(a, b string) string {
	if strings.Contains(a+b, ": ") {
		return a + "; " + b
	}
	return a + ", " + b
}

// joins reports whether two boxes of a node fit on one line.
func (c *chart) joins(a, b Chip) bool {
	return a.Class == b.Class && a.Marked == b.Marked && a.Faded == b.Faded && a.Framed == b.Framed &&
		(strings.HasPrefix(a.Class, "change") || a.Class == "input") && a.Operation+b.Operation == 0 &&
		c.Face.Width(a.Text+", "+b.Text, c.Em, false) < math.Max(c.lane, 0.55*c.W)
}

// interleave orders the nodes' boxes row by row. Equal changes of neighbors share a box.
func (c *chart) interleave(stacks [][]Chip) (list []Chip) {
	for row := 0; slices.ContainsFunc(stacks, func(s []Chip) bool { return row < len(s) }); row++ {
		adjacent := false
		for _, stack := range stacks {
			if row >= len(stack) {
				adjacent = false
				continue
			}
			next := stack[row]
			if last := len(list) - 1; adjacent && list[last].Text == next.Text && list[last].Class == next.Class &&
				list[last].Marked == next.Marked && list[last].Faded == next.Faded &&
				next.Class != "fault" && next.Class != "input" && next.Operation == 0 &&
				c.crossings(c.x(list[last].Nodes[0]), c.x(next.Nodes[0])) == 0 {
				list[last].Nodes = append(slices.Clip(list[last].Nodes), next.Nodes...)
				list[last].Tuples = slices.Concat(list[last].Tuples, next.Tuples)
			} else {
				list = append(list, next)
			}
			adjacent = true
		}
	}
	return list
}

// look returns the fill, the frame and the text colour of a class of boxes.
func (c *Canvas) look(class string, marked bool) (fill scene.Colour, frame scene.Pen, ink scene.Colour) {
	ink = c.Ink
	switch class {
	case "change":
		fill = c.State
	case "change violating":
		fill, frame, ink = c.Danger, c.Pen(c.Result, 0.8), c.Result
	case "operation":
		fill, frame = scene.White, c.Pen(c.Ink, 0.5)
	case "remark":
		fill, frame = c.Remark, c.Pen(c.RemarkFrame, 0.5, 1.6, 1)
	case "fault":
		ink = c.Bad
	}
	if marked {
		fill, frame = c.Mark, c.Pen(ink, 1)
	}
	return fill, frame, ink
}

// faded returns the look of a step that the protocol does not take, given its usual ink. The dashes also show in mono.
func (c *Canvas) faded(ink scene.Colour) (fill scene.Colour, frame scene.Pen, _ scene.Colour) {
	return scene.White, c.Pen(lighter(ink), 0.5, 0.8, 1.2), lighter(ink)
}

// lighter mixes a color with so much white that text in it stays legible in print.
func lighter(colour scene.Colour) scene.Colour {
	mixed := func(part uint8) uint32 { return (5*uint32(part) + 3*0xff) / 8 }
	r, g, b := colour.Parts()
	return scene.RGB(mixed(r)<<16 | mixed(g)<<8 | mixed(b))
}

// classOf returns the class of the item of a box.
func classOf(ch Chip) string {
	switch {
	case ch.Marked:
		return ch.Class + " marked"
	case ch.Faded:
		return ch.Class + " faded"
	}
	return ch.Class
}

func (c *chart) chip(ch Chip) {
	fill, frame, ink := c.look(ch.Class, ch.Marked)
	if ch.Faded && !ch.Marked {
		fill, frame, ink = c.faded(ink)
		c.shows["faded"] = true
	}
	bold := ch.Class == "change violating" || ch.Class == "fault"
	if ch.Framed && !ch.Marked {
		fill, frame = scene.White, c.Pen(c.Ink, 0.7)
		c.shows["framed"] = true
	}
	number := ""
	if ch.Class != "note" {
		number = c.NextNumber(ch.Marked)
	}
	first, last := c.x(ch.Nodes[0]), c.x(ch.Nodes[len(ch.Nodes)-1])
	pad, wedge := 0.3*c.Em, anchorSize*c.Em
	room := math.Min(c.room(), math.Max(widestBox*c.W, c.lane))
	text := c.Wrap(ch.Text, bold, ink, room, number)
	if free := c.freeAround(first, last) - 2*pad; text.W > free { // wrap it to keep a late message visible
		if narrow := c.Wrap(ch.Text, bold, ink, free, number); narrow.W <= free && len(narrow.Lines) <= 3 {
			text = narrow
		}
	}
	w, h := math.Max(text.W+2*pad, last-first+1.4*c.Em), text.H+0.26*c.Em
	left := c.chipLeft(first, last, w)
	if fill == 0 && ch.Class != "note" {
		fill = c.ground
	}
	if c.hasClearOwner(Box(left, 0, w, h), first) && ch.Class != "note" {
		wedge = 0
	}
	b := Box(left, c.place(Box(left, 0, w, wedge+h))+wedge, w, h)

	var shapes []scene.Shape
	c.hidden += c.crossings(b.X0+0.2*c.Em, b.X1-0.2*c.Em)
	if wedge > 0 {
		colour := cmp.Or(frame.Colour, c.Soft)
		if ch.Class == "fault" {
			colour = ink
		}
		shapes = c.anchors(b, ch.Nodes, colour)
	}
	if ch.Class == "note" {
		style := c.Style
		style.Size = c.Em
		shapes = append(shapes, caption.NoteFrame(style, b))
	} else {
		shapes = append(shapes, scene.Rectangle(b, 0.18*c.Em).Filled(fill).Drawn(frame))
	}
	c.shows["input"] = c.shows["input"] || ch.Signed
	c.shows["change"] = c.shows["change"] || classOf(ch) == "change"
	c.boxes = append(c.boxes, scene.Item{
		Class: classOf(ch), Title: fmt.Sprintf("%s %s@%d", ch.Text, strings.Join(ch.Nodes, ", "), ch.Time),
		Data:   Attributes("node", ch.Nodes[0], "time", strconv.Itoa(ch.Time), "faults", ch.Faults),
		Tuples: ch.Tuples,
		Shapes: append(shapes, c.Text(text, b.Centre().X-text.W/2, b.Y0+0.15*c.Em)...),
		Node:   &scene.Node{ID: fmt.Sprint("box ", c.earlier+len(c.boxes)), Label: ch.Text, Box: b, Form: "box", Style: frame},
	})
	c.noteAbsence(ch, b.Centre().Y)
	c.noteOperation(ch, b.Centre().Y)
}

// widestBox is the share of the width at which the text of a box wraps.
const widestBox = 0.72

// anchorSize is the height of the wedge that joins a box to its lifeline, in font sizes.
const anchorSize = 0.28

// hasClearOwner reports whether a box touches only one lifeline, or is narrow and centered on it.
func (c *chart) hasClearOwner(b scene.Box, lifeline float64) bool {
	isAlone := b.X0 > lifeline-c.lane+c.Em && b.X1 < lifeline+c.lane-c.Em && b.X0 < lifeline && lifeline < b.X1
	return isAlone || (b.Width() < 1.5*c.lane && math.Abs(b.Centre().X-lifeline) < c.Em)
}

// anchors returns a wedge on top of a box for the lifeline of each of its nodes.
func (c *chart) anchors(b scene.Box, nodes []string, colour scene.Colour) (shapes []scene.Shape) {
	size := anchorSize * c.Em
	for _, node := range nodes {
		x := c.x(node)
		tip := scene.Polygon(Point(x-size, b.Y0+0.1), Point(x, b.Y0-size), Point(x+size, b.Y0+0.1))
		shapes = append(shapes, tip.Filled(colour))
	}
	return shapes
}

// freeAround returns the width between the late messages that pass some lifelines on either side.
func (c *chart) freeAround(first, last float64) float64 {
	left, right := c.gutter, c.W-0.15*c.Em
	for _, f := range c.flights {
		if x := f.corner.X; !f.landed && x < first {
			left = math.Max(left, x+0.45*c.Em)
		} else if !f.landed && x > last {
			right = math.Min(right, x-0.45*c.Em)
		}
	}
	return right - left
}

// chipLeft centers a box on its lifelines, unless a shift keeps it clear of a late message or
// beside another box.
func (c *chart) chipLeft(first, last, w float64) float64 {
	centred := c.inside((first+last-w)/2, w)
	best, least := centred, math.Inf(1)
	for shift := 0.0; shift < w/2; shift += 0.25 * c.Em {
		for _, left := range []float64{c.inside(centred-shift, w), c.inside(centred+shift, w)} {
			if shift > 0 && (left > first-0.6*c.Em || left+w < last+0.6*c.Em) {
				continue
			}
			cost := c.drop(Box(left, 0, w, 0)) + 20*c.Em*float64(c.crossings(left, left+w)) + 0.3*shift
			if cost < least {
				best, least = left, cost
			}
		}
	}
	return best
}

// noteAbsence begins or ends an absence at a box. An outage or a crash ends a pause.
func (c *chart) noteAbsence(ch Chip, y float64) {
	if ch.Absence == Present {
		return
	}
	for i := range c.absences {
		if a := &c.absences[i]; a.node == ch.Nodes[0] && a.to == 0 && a.kind != Crashed {
			a.to = y
		}
	}
	if ch.Absence != Back {
		c.absences = append(c.absences, absence{node: ch.Nodes[0], from: y, kind: ch.Absence})
	}
}
