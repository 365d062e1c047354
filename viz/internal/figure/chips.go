package figure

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
func (c *chart) stacked(time int, last bool) []chip {
	var stacks [][]chip
	for _, node := range c.nodes {
		var stack []chip
		for _, next := range slices.Concat(c.chips, c.selfMessages()) {
			switch top := len(stack) - 1; {
			case next.nodes[0] != node || next.time != time || next.last != last:
			case next.absence == back:
				stack = slices.Insert(stack, 0, next)
			case top >= 0 && c.joins(stack[top], next):
				stack[top].text += ", " + next.text
				stack[top].faults = strings.TrimSpace(stack[top].faults + " " + next.faults)
			default:
				stack = append(stack, next)
			}
		}
		stacks = append(stacks, stack)
	}
	return c.interleave(stacks)
}

// selfMessages returns a box for each message to its own sender that no wave shows.
func (c *chart) selfMessages() (list []chip) {
	for _, m := range c.messages {
		if m.from == m.to && !slices.ContainsFunc(c.messages, m.goesWith) {
			text := strings.TrimSpace(m.label + " → " + m.to + " " + m.fate)
			list = append(list, chip{nodes: []string{m.from}, time: m.sent, text: text, class: "input", faults: m.faults, marked: m.marked})
		}
	}
	return list
}

// joins reports whether two boxes of a node fit on one line.
func (c *chart) joins(a, b chip) bool {
	return a.class == b.class && a.marked == b.marked && (a.class == "change" || a.class == "input") &&
		c.face.Width(a.text+", "+b.text, c.em, false) < math.Max(c.lane, 0.45*c.width)
}

// interleave orders the nodes' boxes row by row. Equal changes of neighbors share a box.
func (c *chart) interleave(stacks [][]chip) (list []chip) {
	for row := 0; slices.ContainsFunc(stacks, func(s []chip) bool { return row < len(s) }); row++ {
		adjacent := false
		for _, stack := range stacks {
			if row >= len(stack) {
				adjacent = false
				continue
			}
			next := stack[row]
			if last := len(list) - 1; adjacent && list[last].text == next.text && list[last].class == next.class &&
				list[last].marked == next.marked && next.class != "fault" && next.class != "input" &&
				c.crossings(c.x(list[last].nodes[0]), c.x(next.nodes[0])) == 0 {
				list[last].nodes = append(slices.Clip(list[last].nodes), next.nodes...)
			} else {
				list = append(list, next)
			}
			adjacent = true
		}
	}
	return list
}

// look returns the fill, the frame and the text colour of a class of boxes.
func (c *canvas) look(class string, marked bool) (fill scene.Colour, frame scene.Pen, ink scene.Colour) {
	ink = c.ink
	switch class {
	case "change":
		fill = c.state
	case "change violating":
		fill, frame, ink = c.danger, c.pen(c.bad, 0.8), c.bad
	case "remark":
		fill, frame = c.remark, c.pen(c.remarkFrame, 0.5, 1.6, 1)
	case "fault":
		ink = c.bad
	}
	if marked {
		fill, frame = c.mark, c.pen(ink, 1)
	}
	return fill, frame, ink
}

func (c *chart) chip(ch chip) {
	fill, frame, ink := c.look(ch.class, ch.marked)
	bold := ch.class == "change violating" || ch.class == "fault"
	number := ""
	if ch.class != "note" {
		number = c.number(ch.marked)
	}
	first, last := c.x(ch.nodes[0]), c.x(ch.nodes[len(ch.nodes)-1])
	pad, wedge := 0.3*c.em, 0.28*c.em
	room := math.Min(c.room(), math.Max(0.72*c.width, c.lane))
	text := c.wrap(ch.text, bold, ink, room, number)
	if free := c.freeAround(first, last) - 2*pad; text.w > free { // wrap it to keep a late message visible
		if narrow := c.wrap(ch.text, bold, ink, free, number); narrow.w <= free && len(narrow.lines) <= 3 {
			text = narrow
		}
	}
	w, h := math.Max(text.w+2*pad, last-first+1.4*c.em), text.h+0.26*c.em
	left := c.chipLeft(first, last, w)
	if fill == 0 && ch.class != "note" {
		fill = c.ground
		if w < 1.5*c.lane && math.Abs(left+w/2-first) < c.em { // it is clear which lifeline has the text
			wedge = 0
		}
	}
	b := box(left, c.place(box(left, 0, w, wedge+h))+wedge, w, h)

	var shapes []scene.Shape
	c.hidden += c.crossings(b.X0+0.2*c.em, b.X1-0.2*c.em)
	for _, n := range ch.nodes {
		if x := c.x(n); wedge > 0 {
			tip := scene.Polygon(point(x-wedge, b.Y0+0.1), point(x, b.Y0-wedge), point(x+wedge, b.Y0+0.1))
			shapes = append(shapes, tip.Filled(cmp.Or(frame.Colour, c.soft)))
		}
	}
	if ch.class == "note" {
		style := c.Style
		style.Size = c.em
		shapes = append(shapes, caption.NoteFrame(style, b))
	} else {
		shapes = append(shapes, scene.Rectangle(b, 0.18*c.em).Filled(fill).Drawn(frame))
	}
	class := ch.class
	if ch.marked {
		class += " marked"
	}
	c.shows[ch.class] = c.shows[ch.class] || ch.class != "input" || strings.HasPrefix(ch.text, "»")
	c.boxes = append(c.boxes, scene.Item{
		Class: class, Title: fmt.Sprintf("%s %s@%d", ch.text, strings.Join(ch.nodes, ", "), ch.time),
		Data:   attributes("node", ch.nodes[0], "time", strconv.Itoa(ch.time), "faults", ch.faults),
		Shapes: append(shapes, c.text(text, b.Centre().X-text.w/2, b.Y0+0.15*c.em)...),
		Node:   &scene.Node{ID: fmt.Sprint("box ", len(c.boxes)), Label: ch.text, Box: b, Form: "box", Style: frame},
	})
	c.noteAbsence(ch, b.Centre().Y)
}

// freeAround returns the width between the late messages that pass some lifelines on either side.
func (c *chart) freeAround(first, last float64) float64 {
	left, right := c.gutter, c.width-0.15*c.em
	for _, f := range c.flights {
		if x := f.corner.X; !f.landed && x < first {
			left = math.Max(left, x+0.45*c.em)
		} else if !f.landed && x > last {
			right = math.Min(right, x-0.45*c.em)
		}
	}
	return right - left
}

// chipLeft centers a box on its lifelines, unless a shift keeps it clear of a late message or
// beside another box.
func (c *chart) chipLeft(first, last, w float64) float64 {
	centred := c.inside((first+last-w)/2, w)
	best, least := centred, math.Inf(1)
	for shift := 0.0; shift < w/2; shift += 0.25 * c.em {
		for _, left := range []float64{c.inside(centred-shift, w), c.inside(centred+shift, w)} {
			if shift > 0 && (left > first-0.6*c.em || left+w < last+0.6*c.em) {
				continue
			}
			cost := c.drop(box(left, 0, w, 0)) + 20*c.em*float64(c.crossings(left, left+w)) + 0.3*shift
			if cost < least {
				best, least = left, cost
			}
		}
	}
	return best
}

func (c *chart) noteAbsence(ch chip, y float64) {
	if ch.absence != back {
		if ch.absence != present {
			c.absences = append(c.absences, absence{node: ch.nodes[0], from: y, kind: ch.absence})
		}
		return
	}
	for i := range c.absences {
		if a := &c.absences[i]; a.node == ch.nodes[0] && a.to == 0 && a.kind != crashed {
			a.to = y
		}
	}
}
