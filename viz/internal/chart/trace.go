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
	steps := stepTimes(out.Chips, t.Messages)
	for _, m := range t.Messages {
		if (m.Lost && m.Ending == viz.AfterEnd) || !slices.Contains(t.Nodes, m.From) || !slices.Contains(t.Nodes, m.To) {
			out.Omitted++
			continue
		}
		next := &Message{
			From: m.From, To: m.To, Sent: m.Sent, Arrives: m.Arrives, Label: m.Label, Tuple: m.Label, Faults: m.Cause,
			Lost: m.Lost, Duplicate: m.Copy, Faulty: m.Copy, Bends: !m.Lost && (m.Copy || overtaken(steps[m.To], m)),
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

// stepTimes returns the sorted times at which each node has a box, sends or receives.
func stepTimes(chips []Chip, messages []viz.Message) map[string][]int {
	times := map[string][]int{}
	for _, c := range chips {
		times[c.Nodes[0]] = append(times[c.Nodes[0]], c.Time)
	}
	for _, m := range messages {
		times[m.From] = append(times[m.From], m.Sent)
		if !m.Lost {
			times[m.To] = append(times[m.To], m.Arrives)
		}
	}
	for _, list := range times {
		slices.Sort(list)
	}
	return times
}

// overtaken reports whether the receiver of a message takes one of its steps while the message is under way.
func overtaken(steps []int, m viz.Message) bool {
	next, _ := slices.BinarySearch(steps, m.Sent+1)
	return next < len(steps) && steps[next] < m.Arrives
}
