package lamport

import (
	"slices"
	"strconv"
	"strings"

	"molly/viz/scene"
)

// input groups the inputs and local faults of one node in one round.
type input struct {
	lane  int
	texts []string
	lines []string // the last one is level with the arrow
	fault bool
	boxed bool    // it is drawn in the strip, not beside the lifeline
	width float64 // to the left of the lifeline
}

func (d *diagram) gatherInputs() {
	for _, in := range slices.Concat(d.Inputs, d.pauseLabels()) {
		lane, ok := d.lane[in.Node]
		if !ok {
			continue
		}
		i := slices.IndexFunc(d.inputs[in.Time], func(g input) bool { return g.lane == lane })
		if i < 0 {
			i, d.inputs[in.Time] = len(d.inputs[in.Time]), append(d.inputs[in.Time], input{lane: lane})
		}
		g := &d.inputs[in.Time][i]
		g.texts, g.fault = append(g.texts, in.Text), g.fault || in.Fault
		g.lines = d.face.WrapWords(strings.Join(g.texts, ", "), d.labelSize(), d.input*d.size, maxInputLines)
		g.width = d.face.WidthOf(g.lines, d.labelSize(), false) + 2*d.size
	}
}

const (
	maxInputLines = 2
	inputIndent   = 1.4 // the room for the arrow in an input's box, in font sizes
)

// boxInputs moves an input into its round's strip if its label would cover a lifeline or an arrow,
// or has several lines.
func (d *diagram) boxInputs() {
	for time, list := range d.inputs {
		near := d.inFlight[time-1]
		if d.states[time] == nil {
			near = slices.Concat(near, d.inFlight[time])
		}
		for i := range list {
			in := &list[i]
			room := d.x[in.lane] - d.margin() + 1.2*d.size
			if in.lane > 0 {
				room = d.x[in.lane] - d.x[in.lane-1]
			}
			crosses := func(a *arrow) bool {
				return (min(a.from, a.to) < in.lane && in.lane <= max(a.from, a.to)) || (a.from == a.to && a.to == in.lane-1)
			}
			in.boxed = in.width > room || len(in.lines) > 1 || slices.ContainsFunc(near, crosses)
			if !in.boxed {
				continue
			}
			pen, _ := d.inputArrow(scene.Point{}, in.fault)
			d.states[time] = append(d.states[time], state{
				Node: d.Nodes[in.lane], Time: time, Text: strings.Join(in.texts, "\n"),
				role: inputBox, lane: in.lane, label: strings.Join(in.texts, ", "), colour: pen.Colour, fault: in.fault,
			})
		}
	}
}

func inputClass(fault bool) string {
	if fault {
		return "fault"
	}
	return "input"
}

// inputArrow returns a short arrow that points right: straight for an input, a bolt for a fault.
func (d *diagram) inputArrow(tip scene.Point, fault bool) (scene.Pen, []scene.Shape) {
	at := func(x, y float64) scene.Point { return tip.Add(scene.Point{X: x * d.size, Y: y * d.size}) }
	pen, line := scene.Pen{Colour: d.theme.Late, Width: 1.3}, scene.Polyline(at(-1.25, 0), tip)
	if fault {
		pen = scene.Pen{Colour: d.theme.Bad, Width: 1}
		line = scene.Polyline(at(-1.35, 0.1), at(-1.1, -0.35), at(-0.9, 0.35), at(-0.7, 0), tip)
	}
	return pen, []scene.Shape{line.Drawn(pen), scene.Arrowhead(at(-1.25, 0), tip, 0.7*d.size).Filled(pen.Colour)}
}

func (d *diagram) paintInputs() {
	for time := d.First; time <= d.Last; time++ {
		for _, in := range d.inputs[time] {
			if in.boxed {
				continue
			}
			x, y := d.x[in.lane], d.at(time)
			pen, arrow := d.inputArrow(scene.Point{X: x - 0.25*d.size, Y: y}, in.fault)
			var shapes, labels []scene.Shape
			for k, line := range in.lines {
				above := scene.Leading * d.labelSize() * float64(len(in.lines)-1-k)
				label := scene.Text{
					String: line, At: scene.Point{X: x - 1.7*d.size, Y: y + 0.28*d.size - above},
					Anchor: scene.End, Size: d.labelSize(), Colour: pen.Colour,
				}
				shapes = append(shapes, d.backdrop(label.Box(d.face).Grown(0.15*d.size), d.around(time))...)
				labels = append(labels, label)
			}
			d.add(scene.Item{
				Class: inputClass(in.fault), Title: strings.Join(in.texts, "\n") + "\n" + d.Nodes[in.lane] + "@" + strconv.Itoa(time),
				Data:   []scene.Attribute{{Name: "node", Value: d.Nodes[in.lane]}, {Name: "time", Value: strconv.Itoa(time)}},
				Shapes: slices.Concat(shapes, arrow, labels),
				Node: &scene.Node{
					ID: "i" + strconv.Itoa(in.lane) + "." + strconv.Itoa(time), Label: strings.Join(in.lines, "\n"), Form: "plaintext", Style: pen,
					Box: scene.Box{X0: x - in.width, Y0: y - 0.5*d.size, X1: x - 0.3*d.size, Y1: y + 0.5*d.size},
				},
			})
		}
	}
}
