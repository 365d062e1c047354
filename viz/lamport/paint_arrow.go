package lamport

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"molly/viz"
	"molly/viz/scene"
)

// arrowStyle returns an arrow's pen and its meaning for the legend.
func (d *diagram) arrowStyle(a *arrow) (scene.Pen, string) {
	faintDashes := scene.Pen{Colour: d.theme.Rule, Width: 0.7, Dash: []float64{2.5, 2}}
	switch {
	case a.lost && a.faint && a.ending == viz.AfterEnd:
		return faintDashes, "still in flight"
	case a.lost && a.faint:
		return faintDashes, "other lost message"
	case a.ending == viz.AfterEnd:
		return scene.Pen{Colour: d.theme.Late, Width: 1.3}, "still in flight"
	case a.lost:
		return scene.Pen{Colour: d.theme.Bad, Width: 1.1, Dash: []float64{3, 2}}, "lost"
	case a.faint:
		return scene.Pen{Colour: d.theme.Rule, Width: 0.7}, "other message"
	case a.copied:
		return scene.Pen{Colour: d.theme.Late, Width: 1, Dash: []float64{7, 1.5}}, "duplicate"
	case a.late > 0:
		return scene.Pen{Colour: d.theme.Late, Width: 1.3}, "delayed"
	}
	return scene.Pen{Colour: d.theme.Ink, Width: 1}, "message"
}

// arrow draws an arrow without its label.
func (d *diagram) arrow(a *arrow) {
	pen, _ := d.arrowStyle(a)
	class := "message"
	if len(d.inFlight[a.sent]) > manyArrows {
		pen.Width *= 0.6
	}
	end := a.route[len(a.route)-1]
	tail := a.route[len(a.route)-2]
	shapes := []scene.Shape{a.path.Drawn(pen)}
	origin, to := event(a.from, a.sent), event(a.to, a.arrives)
	if a.sent < d.First { // it was sent before the window
		origin = a.name() + ".in"
		shapes = append(shapes, d.onward(a.route[1], a.route[0], pen))
		d.add(scene.Item{Class: "onward", Node: &scene.Node{ID: origin, Label: "…", Box: scene.Around(a.route[0], d.size, d.size), Form: "plaintext"}})
	}
	if a.late > 0 {
		class += " late"
	}
	if a.copied {
		class += " copy"
	}
	switch {
	case a.ending == viz.AfterEnd:
		class += " after"
		to = a.name()
		shapes = append(shapes, d.onward(tail, end, pen))
		d.add(scene.Item{Class: "onward", Node: &scene.Node{ID: to, Label: "…", Box: scene.Around(end, d.size, d.size), Form: "plaintext"}})
	case a.lost:
		class += " lost"
		to = a.name()
		solid := scene.Pen{Colour: pen.Colour, Width: pen.Width * 1.3}
		shapes = append(shapes, scene.Cross(end, 0.36*d.size).Drawn(solid))
		d.add(scene.Item{Class: "loss", Node: &scene.Node{ID: to, Label: "x", Box: scene.Around(end, d.size, d.size), Form: "plaintext"}})
	default:
		shapes = append(shapes, scene.Arrowhead(tail, end, 0.62*d.size).Filled(pen.Colour))
	}
	if a.faint {
		class += " faint"
	}
	var texts []string
	var causes []string
	for _, m := range a.messages {
		texts = append(texts, full(m))
		if m.Cause != "" && !slices.Contains(causes, m.Cause) {
			causes = append(causes, m.Cause)
		}
	}
	list, err := json.Marshal(texts)
	if err != nil {
		panic("lamport: strings that JSON cannot hold: " + err.Error())
	}
	from, target := d.Nodes[a.from], d.Nodes[a.to]
	title := fmt.Sprintf("%s\n%s@%d → %s@%d", strings.Join(texts, "\n"), from, a.sent, target, a.arrives)
	switch {
	case a.lost && a.ending == viz.OnItsWay:
		title = fmt.Sprintf("%s\n%s@%d → %s ✗ %s", strings.Join(texts, "\n"), from, a.sent, target, strings.Join(causes, " "))
	case a.ending == viz.AtReceiver:
		title += " ✗ " + strings.Join(causes, " ")
	case a.lost || len(causes) > 0:
		title += " " + strings.Join(causes, " ")
	}
	d.add(scene.Item{
		Class: class, Title: strings.TrimRight(title, " "), Shapes: shapes, Tuples: tuplesOf(a),
		Data: []scene.Attribute{
			{Name: "from", Value: from}, {Name: "to", Value: target}, {Name: "sent", Value: strconv.Itoa(a.sent)},
			{Name: "arrives", Value: arrival(a)}, {Name: "messages", Value: string(list)},
		},
		Edge: &scene.Edge{From: origin, To: to, Label: strings.Join(a.lines, "\n"), Route: a.path, Style: pen, Arrow: !a.lost},
	})
}

// tuplesOf returns the messages of some arrows as tuples, at the times at which they arrive or should.
func tuplesOf(arrows ...*arrow) (tuples []string) {
	for _, a := range arrows {
		time := a.arrives
		if a.lost {
			time = a.sent + 1
		}
		for _, m := range a.messages {
			if m.Tuple != "" {
				tuples = append(tuples, m.Tuple+"@"+strconv.Itoa(time))
			}
		}
	}
	return tuples
}

// name returns the graph ID of the end of an arrow that does not arrive.
func (a *arrow) name() string {
	name := fmt.Sprintf("x%d.%d.%d", a.from, a.to, a.sent)
	if a.copied {
		name += ".2"
	}
	return name
}

// onward draws three dots that continue an arrow beyond the diagram.
func (d *diagram) onward(tail, end scene.Point, pen scene.Pen) scene.Shape {
	far := max(tail.Distance(end), 1)
	step := scene.Point{X: (end.X - tail.X) / far * 0.45 * d.size, Y: (end.Y - tail.Y) / far * 0.45 * d.size}
	var dots []scene.Path
	for range 3 {
		end = end.Add(step)
		dots = append(dots, scene.Circle(end, 0.11*d.size))
	}
	return scene.Joined(dots...).Filled(pen.Colour)
}

// arrival formats an arrow's arrival time, or "never".
func arrival(a *arrow) string {
	if a.lost {
		return "never"
	}
	return strconv.Itoa(a.arrives)
}

// tint mixes a color with white, so that text on it stays legible.
func tint(c scene.Colour) scene.Colour {
	r, g, b := c.Parts()
	mix := func(v uint8) uint32 { return 255 - uint32(255-v)*3/10 }
	return scene.RGB(mix(r)<<16 | mix(g)<<8 | mix(b))
}

// backdrop clears a box for text. Arrows that pass through it continue in a lighter color.
func (d *diagram) backdrop(b scene.Box, arrows []*arrow) []scene.Shape {
	shapes := []scene.Shape{scene.Rectangle(b, 1).Filled(scene.White)}
	for _, a := range arrows {
		for i := 1; i < len(a.route); i++ {
			if p, q, ok := b.Clip(a.route[i-1], a.route[i]); ok {
				pen, _ := d.arrowStyle(a)
				pen.Colour = tint(pen.Colour)
				shapes = append(shapes, scene.Polyline(p, q).Drawn(pen))
			}
		}
	}
	return shapes
}

// around lists the arrows just above and below a time.
func (d *diagram) around(time int) []*arrow { return slices.Concat(d.inFlight[time-1], d.sent[time]) }

// labelColour returns the colour of an arrow's label.
func (d *diagram) labelColour(a *arrow) scene.Colour {
	switch {
	case a.faint:
		return d.theme.Soft
	case a.lost && a.ending != viz.AfterEnd:
		return d.theme.Bad
	case a.delayedOrCopied():
		return d.theme.Late
	}
	return d.theme.Ink
}

// tag draws a label beside its arrow.
func (d *diagram) tag(t tag) {
	b, colour := t.box(t.at), d.labelColour(t.arrows[0])
	shapes := d.backdrop(b, nil)
	for k, line := range t.lines {
		at := scene.Point{X: t.at.X, Y: b.Y0 + d.labelSize()*(0.05+scene.Ascent+scene.Leading*float64(k))}
		shapes = append(shapes, scene.Text{String: line, At: at, Anchor: scene.Middle, Size: d.labelSize(), Colour: colour})
	}
	data := []scene.Attribute{{Name: "sender", Value: d.Nodes[t.arrows[0].from]}}
	if len(t.arrows) == 1 {
		data = append(data, scene.Attribute{Name: "receiver", Value: d.Nodes[t.arrows[0].to]})
	}
	d.add(scene.Item{Class: "label", Data: data, Tuples: tuplesOf(t.arrows...), Shapes: shapes})
}
