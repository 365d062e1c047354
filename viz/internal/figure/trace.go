package figure

import (
	"fmt"
	"slices"

	"molly/viz"
	"molly/viz/scene"
)

// TraceChart draws a trace, such as an execution of code, as a step chart. A message bends only if
// its receiver takes another step before it arrives.
func TraceChart(t viz.Trace, o Options) *scene.Scene {
	c := newCanvas(nil, o)
	out := script{nodes: t.Nodes, last: t.Last}
	add := func(node string, time int, text, class string, absence absenceKind) {
		if slices.Contains(t.Nodes, node) {
			out.chips = append(out.chips, chip{
				nodes: []string{node}, time: time, text: text, class: class, absence: absence, last: absence == crashed,
			})
		}
	}
	for _, in := range t.Inputs {
		add(in.Node, in.Time, "» "+in.Text, "input", present)
	}
	for _, outage := range t.Outages {
		add(outage.Node, outage.From, c.words.Word("goes down", "↓"), "fault", down)
		add(outage.Node, outage.Until, c.words.Word("restarts", "↑"), "fault", back)
	}
	for _, crash := range t.Crashes {
		add(crash.Node, crash.Time, c.words.Word("crashes", "†"), "fault", crashed)
	}
	for _, m := range t.Messages {
		if m.Lost && m.Ending == viz.AfterEnd || !slices.Contains(t.Nodes, m.From) || !slices.Contains(t.Nodes, m.To) {
			out.omitted++
			continue
		}
		next := &message{
			from: m.From, to: m.To, sent: m.Sent, arrives: m.Arrives, label: m.Label, tuple: m.Label, faults: m.Cause,
			lost: m.Lost, duplicate: m.Copy, faulty: m.Copy, bends: !m.Lost && (m.Copy || overtaken(t, out.chips, m)),
		}
		if m.Detail != "" {
			next.label += " " + m.Detail
		}
		if m.Copy {
			next.landing = c.words.Word("duplicate ", "+")
		}
		if m.Lost {
			next.fate = c.words.Word("lost", "×")
		} else if next.bends {
			next.fate = fmt.Sprint(next.landing, "@", m.Arrives)
		}
		out.messages = append(out.messages, next)
	}
	for _, outcome := range t.Outcomes {
		for _, cell := range outcome.Cells {
			out.footer = append(out.footer, paragraph{"violation", c.words.Word("Violation: ", "× ") + cell.Text, c.bad})
		}
	}
	return drawChart(out, nil, o)
}

// overtaken reports whether the receiver of a message takes a step while the message is under way.
func overtaken(t viz.Trace, chips []chip, m viz.Message) bool {
	between := func(time int) bool { return m.Sent < time && time < m.Arrives }
	return slices.ContainsFunc(chips, func(c chip) bool { return c.nodes[0] == m.To && between(c.time) }) ||
		slices.ContainsFunc(t.Messages, func(other viz.Message) bool {
			return other.From == m.To && between(other.Sent) || other.To == m.To && !other.Lost && other.Arrives < m.Arrives && other.Arrives > m.Sent
		})
}
