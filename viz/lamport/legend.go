package lamport

import (
	"slices"

	"molly/internal/base/numeral"
	"molly/viz"
	"molly/viz/internal/caption"
	"molly/viz/scene"
)

func (d *diagram) caption() caption.Layout {
	return caption.New(d.Style, d.face, d.size, max(d.width, d.Width))
}

// symbols lists the legend entries of the symbols that the diagram uses.
func (d *diagram) symbols() (entries []caption.Entry) {
	add := func(used bool, text string, sample ...scene.Shape) {
		if used && !slices.ContainsFunc(entries, func(e caption.Entry) bool { return e.Text == text }) {
			entries = append(entries, caption.Entry{Text: text, Sample: sample})
		}
	}
	var origin scene.Point
	left, right := scene.Point{X: -d.size}, scene.Point{X: 0.7 * d.size}
	line, box := scene.Polyline(left, right), scene.Around(origin, 1.8*d.size, d.size)
	head := scene.Arrowhead(left, scene.Point{X: d.size}, 0.62*d.size)
	for _, a := range d.arrows {
		pen, meaning := d.arrowStyle(a)
		var end scene.Shape = head.Filled(pen.Colour)
		if a.ending == viz.AfterEnd {
			add(true, meaning, scene.Polyline(left, scene.Point{X: -0.3 * d.size}).Drawn(pen),
				d.onward(left, scene.Point{X: -0.3 * d.size}, pen))
			continue
		}
		if a.lost {
			end = scene.Cross(right, 0.3*d.size).Drawn(scene.Pen{Colour: pen.Colour, Width: 1.3})
		}
		add(true, meaning, line.Drawn(pen), end)
	}
	red := scene.Pen{Colour: d.theme.Bad, Width: 1.4}
	add(len(d.Crashes) > 0, "crash", scene.Dagger(origin, 0.5*d.size).Drawn(red))
	add(len(d.bands) > 0, "fault in effect", scene.Rectangle(box, 2).Filled(d.theme.Shade))
	for _, r := range d.rows {
		for _, in := range d.inputs[r.time] {
			_, arrow := d.inputArrow(scene.Point{X: d.size}, in.fault)
			add(in.fault, "fault", arrow...)
			add(!in.fault, "input or local event", arrow...)
		}
	}
	add(len(d.Pauses) > 0, "pause", d.pauseBar(scene.Around(origin, 0.5*d.size, 1.1*d.size)))
	for _, r := range d.rows {
		for _, s := range d.states[r.time] {
			meaning := "state change (+ added, − removed)"
			if s.Violating {
				meaning = "conflicting state"
			}
			add(s.role == changeBox && s.Kind != viz.Note && s.Kind != viz.Blocked, meaning, d.stateFrame(box, s.Change))
		}
	}
	for _, m := range d.Marks {
		add(m.Node != "", "invariant violated", d.ring(origin, 0.5*d.size))
		add(m.Node == "", "first difference", line.Drawn(d.differencePen()))
	}
	resent := slices.ContainsFunc(d.Messages, func(m viz.Message) bool { return m.Resent > 0 })
	arrives := slices.ContainsFunc(d.Messages, func(m viz.Message) bool { return m.Resent > 0 && !m.Lost })
	add(resent && !arrives, "×n: n messages, including lost retransmissions")
	add(arrives, "×n: n messages, including later retransmissions")
	add(d.counted && !resent, "×n: n messages")
	add(d.OmittedNodes > 0, "omitted: "+numeral.Count(d.Omitted, "message")+", "+numeral.Count(d.OmittedNodes, "node"))
	add(d.OmittedNodes == 0 && d.Omitted > 0, "omitted: "+numeral.Count(d.Omitted, "message"))
	violated := func(name string) bool {
		return slices.ContainsFunc(d.Outcomes, func(o viz.Outcome) bool {
			return o.Name == name && slices.ContainsFunc(o.Cells, func(c viz.Cell) bool { return c.Missing })
		})
	}
	for _, o := range d.Outcomes {
		add(o.Name == "pre" && (violated("post") || !violated("never")), "invariant: every pre tuple must be in post at the end")
		add(o.Name == "pre" && violated("never"), "invariant: never must be empty at every time")
	}
	return entries
}
