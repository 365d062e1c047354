package lamport

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"molly/internal/base/lazy"
	"molly/viz"
	"molly/viz/internal/caption"
	"molly/viz/scene"
)

// A state is a box in a round. The round is stretched into a strip: messages arrive above the
// strip and leave below it, so the box covers none of them.
type state struct {
	viz.Change
	role     role
	lane     int
	label    string
	colour   scene.Colour
	fault    bool // of an inputBox
	lines    []string
	numbered bool    // lines end with a number that stands for the label
	x        float64 // of the centre
	top      float64 // relative to the strip
	w, h     float64
}

// role is the purpose of a box. The boxes of a strip are in this order.
type role uint8

const (
	inputBox role = iota
	changeBox
	foldBox
	sendBox
)

// maxStates limits the ordinary changes of one node in one round. The last box counts the rest.
const maxStates = 8

var changePrefix = map[viz.ChangeKind]string{viz.Added: "+", viz.Removed: "−", viz.Missing: "no", viz.Held: "has"}

// A line does not break at the operator of a comparison.
var comparison = lazy.Regexp(` ([<>=!]=?) `)

// gatherStates creates the boxes of the changes, at their natural width.
func (d *diagram) gatherStates() {
	d.states, d.strip = map[int][]state{}, map[int]float64{}
	ordinary := func(c viz.Change) bool { return !c.Violating && c.Kind != viz.Note && c.Kind != viz.Blocked }
	type place struct {
		node string
		time int
	}
	total, seen, summary := map[place]int{}, map[place]int{}, map[place]int{}
	for _, c := range d.Changes {
		if ordinary(c) {
			total[place{c.Node, c.Time}]++
		}
	}
	for _, c := range d.Changes {
		lane, ok := d.lane[c.Node]
		if !ok || c.Time < d.First || c.Time > d.Last {
			continue
		}
		c.Text = d.prefixed(c)
		if c.Kind == viz.Blocked {
			c.Text = comparison().ReplaceAllString(c.Text, "\u00a0$1\u00a0")
		}
		s := state{Change: c, role: changeBox, lane: lane, label: c.Text, colour: d.theme.Ink}
		if c.Violating {
			s.colour = d.theme.Bad
		}
		if at := (place{c.Node, c.Time}); ordinary(c) && total[at] > maxStates {
			seen[at]++
			if seen[at] > maxStates {
				d.states[c.Time][summary[at]].Text += "\n" + c.Text
				continue
			} else if seen[at] == maxStates {
				s.label, summary[at] = d.more(total[at]-maxStates+1), len(d.states[c.Time])
			}
		}
		d.wrapBox(&s, s.label, math.Inf(1))
		d.states[c.Time] = append(d.states[c.Time], s)
	}
}

func (d *diagram) prefixed(c viz.Change) string {
	prefix := changePrefix[c.Kind]
	if c.Kind == viz.Missing && d.Neutral {
		prefix = "¬"
	}
	if prefix == "" || (c.Kind == viz.Held && d.Neutral) {
		return c.Text
	}
	return prefix + "\u00a0" + c.Text
}

// spaceStates widens the gaps left of each lane, so that a message can pass beside every box.
func (d *diagram) spaceStates(gap []float64) {
	for _, list := range d.states {
		half := make([]float64, len(gap)+1) // by lane, from -1
		for _, s := range list {
			half[s.lane+1] = max(half[s.lane+1], s.w/2)
		}
		for i := range gap {
			width := half[i] + half[i+1]
			if i > 0 && i < len(gap)-1 {
				width += 0.8 * d.size
			} else if i == 0 && d.row > 0 && width > 0 {
				width -= d.margin() - 0.5*d.size // below the round's number, a box may reach into the axis
			}
			gap[i] = max(gap[i], width)
		}
	}
}

// departure is the height at which the messages of a time are sent.
func (d *diagram) departure(time int) float64 { return d.at(time) + d.strip[time] }

// stateBox returns a state's box in a strip that starts at y.
func (d *diagram) stateBox(s state, y float64) scene.Box {
	return scene.Around(scene.Point{X: s.x, Y: y + s.top + s.h/2}, s.w, s.h)
}

func (d *diagram) stateFrame(b scene.Box, c viz.Change) scene.Shape {
	if c.Kind == viz.Note {
		return caption.NoteFrame(d.Style, b)
	}
	if c.Kind == viz.Blocked {
		return scene.Rectangle(b, 2).Filled(scene.White).Drawn(scene.Pen{Colour: d.theme.Ink, Width: 0.7, Dash: []float64{2, 1.2}})
	}
	if c.Violating {
		return scene.Rectangle(b, 2).Filled(d.theme.Danger).Drawn(scene.Pen{Colour: d.theme.Bad, Width: 1.3})
	}
	return scene.Rectangle(b, 2).Filled(d.theme.Sent).Drawn(scene.Pen{Colour: d.theme.Soft, Width: 0.5})
}

func (d *diagram) paintStrips() {
	for _, r := range d.rows {
		if d.strip[r.time] > 0 && !r.folded {
			b := scene.Box{X0: d.margin() - 0.7*d.size, Y0: d.at(r.time), X1: d.right() - 0.8*d.size, Y1: d.departure(r.time)}
			d.add(scene.Item{Class: "strip", Shapes: []scene.Shape{scene.Rectangle(b, 0).Filled(d.theme.Band)}})
		}
	}
}

// frame returns the class and the shapes of a box, without its text.
func (d *diagram) frame(s state, b scene.Box) (class string, shapes []scene.Shape) {
	plain := scene.Rectangle(b, 2).Filled(scene.White)
	switch {
	case s.role == sendBox:
		return "label sender", []scene.Shape{plain.Drawn(scene.Pen{Colour: d.theme.Hair, Width: 0.5})}
	case s.role == foldBox:
		pen := scene.Pen{Colour: d.theme.Soft, Width: 0.6, Dash: []float64{1, 1.5}}
		return "fold", []scene.Shape{plain.Filled(d.theme.Band).Drawn(pen)}
	case s.role == inputBox:
		tip := scene.Point{X: b.X0 + (inputIndent+0.15)*d.size, Y: b.Y0 + 0.72*d.size}
		_, arrow := d.inputArrow(tip, s.fault)
		frame := plain.Drawn(scene.Pen{Colour: s.colour, Width: 0.4})
		return inputClass(s.fault), slices.Concat([]scene.Shape{frame}, arrow, d.wedge(s, b))
	case s.Violating:
		class = "change violating"
	case s.Kind == viz.Note:
		class = "note"
	default:
		class = "change"
	}
	return class, append([]scene.Shape{d.stateFrame(b, s.Change)}, d.wedge(s, b)...)
}

// wedge marks the lifeline to which a box belongs, if it covers several.
func (d *diagram) wedge(s state, b scene.Box) []scene.Shape {
	if !slices.ContainsFunc(d.x, func(x float64) bool { return x != d.x[s.lane] && b.X0 < x && x < b.X1 }) {
		return nil
	}
	at := func(dx, dy float64) scene.Point { return scene.Point{X: d.x[s.lane] + dx*d.size, Y: b.Y0 + dy*d.size} }
	return []scene.Shape{scene.Polygon(at(-0.45, 0.05), at(0.45, 0.05), at(0, -0.5)).Filled(s.colour)}
}

func (d *diagram) paintStates() {
	plain := strings.NewReplacer("\u00a0", " ").Replace
	for _, r := range d.rows {
		for i, s := range d.states[r.time] {
			b, x := d.stateBox(s, d.at(s.Time)), s.x
			class, shapes := d.frame(s, b)
			if s.role == inputBox {
				x += inputIndent * d.size / 2
			}
			for k, line := range s.lines {
				y := b.Y0 + 0.22*d.size + d.labelSize()*(scene.Ascent+scene.Leading*float64(k))
				shapes = append(shapes, scene.Text{
					String: plain(line), At: scene.Point{X: x, Y: y}, Anchor: scene.Middle,
					Size: d.labelSize(), Bold: s.Violating, Colour: s.colour,
				})
			}
			it := scene.Item{
				Class: class, Title: plain(s.Text), Shapes: shapes,
				Data: []scene.Attribute{{Name: "node", Value: s.Node}, {Name: "time", Value: strconv.Itoa(s.Time)}},
			}
			if s.role != foldBox {
				it.Title += fmt.Sprintf("\n%s@%d", s.Node, s.Time)
			}
			if s.role != sendBox { // graph formats label the edges
				it.Node = &scene.Node{
					ID: fmt.Sprintf("s%d.%d", s.Time, i), Label: plain(strings.Join(s.lines, "\n")), Box: b,
					Form: "box", Style: scene.Pen{Colour: s.colour, Width: 0.8},
				}
			}
			d.add(it)
		}
	}
}

// detour returns the corners that lead a line from p to q around the boxes of the times first to
// last. Only delayed messages cross a strip.
func (d *diagram) detour(a *arrow, p, q scene.Point, first, last int, at func(int) float64) []scene.Point {
	for time := max(first, d.First); time <= min(last, d.Last); time++ {
		for _, s := range d.states[time] {
			top, bottom := at(time), at(time)+d.strip[time]
			b := d.stateBox(s, top).Grown(0.2 * d.size)
			if !b.Meets(p, q) {
				continue
			}
			x := d.channel(a, time, p.Between(q, (b.Centre().Y-p.Y)/(q.Y-p.Y)).X)
			in, out := scene.Point{X: x, Y: top}, scene.Point{X: x, Y: bottom}
			return slices.Concat(d.detour(a, p, in, first, time-1, at), []scene.Point{in, out},
				d.detour(a, out, q, time+1, last, at))
		}
	}
	return nil
}

// tracks is the number of arrows that pass a box side by side.
const tracks = 4

// channel returns the x coordinate nearest to x at which an arrow passes all boxes of a strip
// vertically, apart from lifelines and other arrows if possible. There is always one at the right edge.
func (d *diagram) channel(a *arrow, time int, x float64) float64 {
	track := max(slices.Index(d.passing(time), a), 0) % tracks
	blocked := func(x float64) bool {
		return slices.ContainsFunc(d.states[time], func(s state) bool { return math.Abs(s.x-x) < s.w/2+0.25*d.size })
	}
	best := d.right() - 0.4*d.size
	for _, s := range d.states[time] {
		for _, side := range []float64{-1, 1} {
			edge := s.x + side*(s.w/2+0.3*d.size)
			for _, lifeline := range d.x {
				if math.Abs(lifeline-edge) < 0.45*d.size {
					edge = lifeline + side*0.5*d.size
				}
			}
			if blocked(edge) {
				continue
			}
			edge += side * 0.5 * d.size * float64(track)
			inside := d.margin()-1.1*d.size < edge && edge < d.right()
			if !blocked(edge) && inside && math.Abs(edge-x) < math.Abs(best-x) {
				best = edge
			}
		}
	}
	return best
}
