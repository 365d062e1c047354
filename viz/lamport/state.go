package lamport

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"molly/viz"
	"molly/viz/internal/caption"
	"molly/viz/scene"
)

// A state is a box on a lifeline. Its round is stretched into a strip: messages arrive above the
// strip and leave below it, so the box covers none of them.
type state struct {
	viz.Change
	lane      int
	lines     []string
	top, w, h float64 // top is relative to the strip
}

// maxStates limits the boxes of one node in one round. The last one counts the rest.
const maxStates = 6

var changePrefix = map[viz.ChangeKind]string{viz.Added: "+", viz.Removed: "−", viz.Missing: "no", viz.Held: "has"}

// gatherStates sizes the boxes and the strips.
func (d *diagram) gatherStates() {
	d.states, d.strip = map[int][]state{}, map[int]float64{}
	groups := map[[2]int][]viz.Change{}
	var order [][2]int
	for _, c := range d.Changes {
		lane, ok := d.lane[c.Node]
		if !ok || c.Time < d.First || c.Time > d.Last {
			continue
		}
		at, prefix := [2]int{lane, c.Time}, changePrefix[c.Kind]
		if c.Kind == viz.Missing && d.Neutral {
			prefix = "¬"
		} else if c.Kind == viz.Held && d.Neutral {
			prefix = ""
		}
		if groups[at] == nil {
			order = append(order, at)
		}
		if prefix != "" {
			c.Text = prefix + "\u00a0" + c.Text
		}
		groups[at] = append(groups[at], c)
	}
	for _, at := range order {
		group, top, bottom := groups[at], 0.75*d.size, 0.35*d.size
		if d.row > 0 && d.inputs[at[1]] == nil && !slices.ContainsFunc(d.Marks, func(m viz.Mark) bool { return m.Time == at[1] }) {
			top, bottom = 0.55*d.size, 0.2*d.size
		}
		for i, c := range group[:min(len(group), maxStates)] {
			label := c.Text
			if i == maxStates-1 && len(group) > maxStates {
				label = fmt.Sprintf("…%d", len(group)-i)
				for _, more := range group[maxStates:] {
					c.Text += "\n" + more.Text
				}
			} else if d.keys {
				label = d.key(label)
			}
			s := state{Change: c, lane: at[0], top: top, lines: d.face.Wrap(label, d.labelSize(), d.widest*d.size, 8)}
			s.w = d.face.WidthOf(s.lines, d.labelSize(), c.Violating) + 0.7*d.size
			s.h = scene.Leading*d.labelSize()*float64(len(s.lines)) + 0.3*d.size
			top += s.h + 0.2*d.size
			d.states[c.Time] = append(d.states[c.Time], s)
			d.strip[c.Time] = max(d.strip[c.Time], top+bottom)
		}
	}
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
	return scene.Around(scene.Point{X: d.x[s.lane], Y: y + s.top + s.h/2}, s.w, s.h)
}

func (d *diagram) stateFrame(b scene.Box, c viz.Change) scene.Shape {
	if c.Kind == viz.Note {
		return caption.NoteFrame(d.Style, b)
	}
	if c.Kind == viz.Blocked {
		return scene.Rectangle(b, 2).Filled(scene.White).Drawn(scene.Pen{Colour: d.palette.Ink, Width: 0.7, Dash: []float64{2, 1.2}})
	}
	if c.Violating {
		return scene.Rectangle(b, 2).Filled(d.palette.Danger).Drawn(scene.Pen{Colour: d.palette.Lost, Width: 1.3})
	}
	return scene.Rectangle(b, 2).Filled(d.palette.Sent).Drawn(scene.Pen{Colour: d.palette.Soft, Width: 0.5})
}

func (d *diagram) paintStrips() {
	for _, r := range d.rows {
		if d.strip[r.time] > 0 {
			b := scene.Box{X0: d.margin() - 0.7*d.size, Y0: d.at(r.time), X1: d.right() - 0.8*d.size, Y1: d.departure(r.time)}
			d.add(scene.Item{Class: "strip", Shapes: []scene.Shape{scene.Rectangle(b, 0).Filled(d.palette.Band)}})
		}
	}
}

func (d *diagram) paintStates() {
	plain := strings.NewReplacer("\u00a0", " ").Replace
	for _, r := range d.rows {
		for i, s := range d.states[r.time] {
			b, class, colour := d.stateBox(s, d.at(s.Time)), "change", d.palette.Ink
			if s.Violating {
				class, colour = "change violating", d.palette.Lost
			} else if s.Kind == viz.Note {
				class = "note"
			}
			shapes := []scene.Shape{d.stateFrame(b, s.Change)}
			for k, line := range s.lines {
				y := b.Y0 + 0.22*d.size + d.labelSize()*(scene.Ascent+scene.Leading*float64(k))
				shapes = append(shapes, scene.Text{
					String: plain(line), At: scene.Point{X: d.x[s.lane], Y: y}, Anchor: scene.Middle,
					Size: d.labelSize(), Bold: s.Violating, Colour: colour,
				})
			}
			d.add(scene.Item{
				Class: class, Title: fmt.Sprintf("%s\n%s@%d", plain(s.Text), s.Node, s.Time), Shapes: shapes,
				Data: []scene.Attribute{{Name: "node", Value: s.Node}, {Name: "time", Value: strconv.Itoa(s.Time)}},
				Node: &scene.Node{
					ID: fmt.Sprintf("s%d.%d", s.Time, i), Label: plain(strings.Join(s.lines, "\n")), Box: b,
					Form: "box", Style: scene.Pen{Colour: colour, Width: 0.8},
				},
			})
		}
	}
}

// detour returns the corners that lead a line from p to q around the boxes of the times first to
// last. Only delayed messages cross a strip.
func (d *diagram) detour(p, q scene.Point, first, last int, at func(int) float64) []scene.Point {
	for time := first; time <= last; time++ {
		for _, s := range d.states[time] {
			top, bottom := at(time), at(time)+d.strip[time]
			b := d.stateBox(s, top).Grown(0.2 * d.size)
			if !b.Meets(p, q) {
				continue
			}
			width := 0.0
			for _, other := range d.states[time] {
				if other.lane == s.lane {
					width = max(width, other.w)
				}
			}
			side := p.Between(q, (b.Centre().Y-p.Y)/(q.Y-p.Y)).X - d.x[s.lane]
			x := d.x[s.lane] + math.Copysign(width/2+0.4*d.size, side)
			in, out := scene.Point{X: x, Y: top}, scene.Point{X: x, Y: bottom}
			return slices.Concat(d.detour(p, in, first, time-1, at), []scene.Point{in, out},
				d.detour(out, q, time+1, last, at))
		}
	}
	return nil
}
