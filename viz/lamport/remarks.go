package lamport

import (
	"slices"
	"strconv"
	"strings"

	"molly/viz"
	"molly/viz/scene"
)

// remark is a line of text below the diagram.
type remark struct {
	class, text string
	colour      scene.Colour
}

// remarks lists the lines below the diagram: the meaning of numbered labels, the band captions, and
// the faults that the diagram does not show.
func (d *diagram) remarks() []remark {
	var list []remark
	var parts []string
	for i, text := range d.legend {
		parts = append(parts, key(i+1)+"\u00a0"+strings.ReplaceAll(text, " ", "\u00a0"))
	}
	for _, line := range d.flowed(parts) {
		list = append(list, remark{"legend", line, d.theme.Ink})
	}
	if d.band == 0 {
		for _, b := range d.bands {
			if !d.explains(b.Band) {
				continue
			}
			for _, line := range d.face.Wrap(b.Text, d.labelSize(), d.room(), 4) {
				list = append(list, remark{"band-text", line, d.theme.Bad})
			}
		}
	}
	for _, text := range d.unmarkedFaults() {
		for _, line := range d.face.Wrap(text, d.labelSize(), d.room(), 40) {
			list = append(list, remark{"unseen", line, d.theme.Bad})
		}
	}
	return list
}

// room is the maximum width of a remark.
func (d *diagram) room() float64 { return max(d.width, d.Width) - d.size }

// flowed packs parts into as few lines as fit.
func (d *diagram) flowed(parts []string) []string {
	var lines []string
	for _, p := range parts {
		last := len(lines) - 1
		if last >= 0 && d.face.Width(lines[last]+"   "+p, d.labelSize(), false) <= d.room() {
			lines[last] += "   " + p
			continue
		}
		p = strings.ReplaceAll(p, "\u00a0", " ")
		lines = append(lines, d.face.Wrap(p, d.labelSize(), d.room(), maxBoxLines)...)
	}
	for i := range lines {
		lines[i] = strings.ReplaceAll(lines[i], "\u00a0", " ")
	}
	return lines
}

// unmarkedFaults describes the faults that have no mark, because they are outside the time window or affect
// no message, and the inputs without a node.
func (d *diagram) unmarkedFaults() []string {
	var elsewhere, idle []string
	for _, f := range d.Faults {
		switch {
		case d.shows(f):
		case f.Time < d.First || f.Time > d.Last || (f.Time == d.Last && d.windowed):
			elsewhere = append(elsewhere, f.Text)
		default:
			idle = append(idle, f.Text)
		}
	}
	describe := func(words string, faults []string) (list []string) {
		switch {
		case faults == nil:
		case d.Neutral:
			list = append(list, "("+strings.Join(faults, " ")+")")
		default:
			list = append(list, words+": "+strings.Join(faults, ", "))
		}
		return list
	}
	var global []string // inputs at no node
	for _, in := range d.Inputs {
		if _, ok := d.lane[in.Node]; !ok {
			global = append(global, in.Text+"@"+strconv.Itoa(in.Time))
		}
	}
	return slices.Concat(describe("at other times", elsewhere), describe("not shown", idle), describe("at no node", global))
}

// shows reports whether a fault has a mark.
func (d *diagram) shows(f viz.Fault) bool {
	if f.Place != "" {
		for _, c := range d.Crashes {
			if f.Crash && c.Node == f.Place && c.Time == f.Time && d.First <= c.Time && c.Time <= d.Last {
				return true
			}
		}
		for _, o := range d.Outages {
			if !f.Crash && o.Node == f.Place && o.From == f.Time && o.From >= d.First {
				return true
			}
		}
		return !f.Crash && slices.ContainsFunc(d.inputs[f.Time], func(in input) bool {
			return in.fault && d.Nodes[in.lane] == f.Place
		})
	}
	for _, a := range d.arrows {
		for _, m := range a.messages {
			if strings.Contains(m.Cause, f.Text) {
				return true
			}
		}
	}
	return false
}

// paintRemarks writes the remarks and returns their height.
func (d *diagram) paintRemarks(top float64) float64 {
	remarks := d.remarks()
	if remarks == nil {
		return 0
	}
	y := top
	for _, r := range remarks {
		y += 1.25 * d.labelSize()
		d.add(scene.Item{Class: r.class, Shapes: []scene.Shape{scene.Text{
			String: r.text, At: scene.Point{X: 0.5*d.size - d.padding, Y: y}, Size: d.labelSize(), Colour: r.colour,
		}}})
	}
	return y - top + 0.7*d.size
}
