package chart

import (
	"fmt"
	"slices"

	"molly/viz"
	"molly/viz/scene"
)

// Trace draws a trace, such as an execution of code, as a step chart. A message bends only if
// its receiver takes another step before it arrives.
func Trace(t viz.Trace, o Options) *scene.Scene {
	c := NewCanvas(o)
	out := Script{Nodes: t.Nodes, Last: t.Last}
	add := func(node string, time int, text, class string, absence AbsenceKind) {
		if slices.Contains(t.Nodes, node) {
			out.Chips = append(out.Chips, Chip{
				Nodes: []string{node}, Time: time, Text: text, Class: class, Absence: absence,
				Last: absence == Crashed, Signed: class == "input",
			})
		}
	}
	for _, in := range t.Inputs {
		add(in.Node, in.Time, "» "+in.Text, "input", Present)
	}
	for _, outage := range t.Outages {
		add(outage.Node, outage.From, c.word("goes down", "↓"), "fault", Down)
		add(outage.Node, outage.Until, c.word("restarts", "↑"), "fault", Back)
	}
	for _, crash := range t.Crashes {
		add(crash.Node, crash.Time, c.word("crashes", "†"), "fault", Crashed)
	}
	for _, m := range t.Messages {
		if (m.Lost && m.Ending == viz.AfterEnd) || !slices.Contains(t.Nodes, m.From) || !slices.Contains(t.Nodes, m.To) {
			out.Omitted++
			continue
		}
		next := &Message{
			From: m.From, To: m.To, Sent: m.Sent, Arrives: m.Arrives, Label: m.Label, Tuple: m.Label, Faults: m.Cause,
			Lost: m.Lost, Duplicate: m.Copy, Faulty: m.Copy, Bends: !m.Lost && (m.Copy || overtaken(t, out.Chips, m)),
		}
		if m.Detail != "" {
			next.Label += " " + m.Detail
		}
		if m.Copy {
			next.Landing = c.word("duplicate ", "+")
		}
		if m.Lost {
			next.Fate = c.word("lost", "×")
		} else if next.Bends {
			next.Fate = fmt.Sprint(next.Landing, "@", m.Arrives)
		}
		out.Messages = append(out.Messages, next)
	}
	for _, outcome := range t.Outcomes {
		for _, cell := range outcome.Cells {
			paragraph := Paragraph{"note", outcome.Name + ": " + cell.Label(), c.Ink}
			if cell.Missing {
				paragraph = Paragraph{"violation", c.word("Violation: ", "× ") + cell.Label(), c.Bad}
			}
			out.Footer = append(out.Footer, paragraph)
		}
	}
	return Draw(out, o)
}

// overtaken reports whether the receiver of a message takes a step while the message is under way.
func overtaken(t viz.Trace, chips []Chip, m viz.Message) bool {
	between := func(time int) bool { return m.Sent < time && time < m.Arrives }
	return slices.ContainsFunc(chips, func(c Chip) bool { return c.Nodes[0] == m.To && between(c.Time) }) ||
		slices.ContainsFunc(t.Messages, func(other viz.Message) bool {
			return (other.From == m.To && between(other.Sent)) || (other.To == m.To && !other.Lost && other.Arrives < m.Arrives && other.Arrives > m.Sent)
		})
}
