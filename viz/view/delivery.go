package view

import (
	"fmt"
	"strings"

	"molly/eval"
	"molly/failure"
	"molly/viz"
)

// delivered returns a trace message with the outcome of a delivery.
func (w words) delivered(m viz.Message, d failure.Delivery) viz.Message {
	m.Arrives, m.Late, m.Copy, m.Lost = d.Time, d.Late, d.Copy, !d.Arrived()
	switch {
	case d.AfterEnd:
		m.Ending = viz.AfterEnd
	case d.Taken.Kind == failure.Outage:
		m.Ending = viz.AtReceiver
	}
	m.Cause = w.causes(d)
	return m
}

// causes returns the notation of the faults that lose or delay a message.
func (w words) causes(d failure.Delivery) string {
	list := d.Faults()
	if d.Lost && len(list) == 0 {
		return "no node"
	}
	return strings.Join(w.faults(list), ", ")
}

// addNodeEvents adds a run's node events to a trace: crashes, outages, pauses, clock faults and
// inputs.
func (w words) addNodeEvents(t *viz.Trace, run *eval.Run) {
	for _, f := range run.Scenario {
		switch f.Kind {
		case failure.Late, failure.Omission, failure.Twice, failure.Lose, failure.Arrive, failure.Hold: // drawn on their messages
		case failure.Crash:
			t.Crashes = append(t.Crashes, viz.Crash{Node: f.Node, Time: f.Time})
		case failure.Outage:
			t.Outages = append(t.Outages, viz.Outage{Node: f.Node, From: f.Time, Until: f.Until})
		case failure.Pause:
			t.Pauses = append(t.Pauses, viz.Outage{Node: f.Node, From: f.Time, Until: f.Until})
		case failure.Clock:
			t.Inputs = append(t.Inputs, viz.Input{Node: f.Node, Time: f.Time, Text: fmt.Sprintf("clock %+d", f.Step), Fault: true})
		case failure.Offset:
			t.Inputs = append(t.Inputs, viz.Input{Node: f.Node, Time: f.Time, Text: fmt.Sprintf("clock starts at +%d", f.D), Fault: true})
		case failure.Input, failure.Declared, failure.LostWrite:
			t.Inputs = append(t.Inputs, w.input(run, f))
		}
	}
}

// input converts an input, or a fault that supplies a tuple.
func (w words) input(run *eval.Run, f failure.Fault) viz.Input {
	p := run.Program()
	in, _ := p.InputOf(f)
	node, _, _ := About(run.Nodes(), in.Args)
	name := p.SourceName(in.Relation)
	text := w.tuple(name, in.Args, locationOf(run.Nodes(), in.Args))
	if c := p.Relations[in.Relation].Choice; c != nil && c.Deletes {
		text = "delete " + text
	}
	switch {
	case f.IsChoice():
		text = f.ChoiceVerb() + " " + text
	case f.Kind != failure.LostWrite:
	case strings.HasPrefix(f.Node, failure.AsOfPrefix):
		text = "last durable: " + text
	case strings.HasPrefix(f.Node, failure.OldPrefix):
		text = "reverts to " + text
	default:
		text = "loses " + text
	}
	return viz.Input{Node: node, Time: f.Time, Text: text, Relation: name, Fault: f.Kind.IsFault()}
}

// bands returns a band for each interval of each partition in a scenario.
func (w words) bands(scenario failure.Scenario) (list []viz.Band) {
	cuts, _ := scenario.Cuts()
	for _, c := range cuts {
		var nodes []string
		labelled := c
		labelled.Sides = nil
		for _, side := range c.Sides {
			nodes = append(nodes, side...)
			labelled.Sides = append(labelled.Sides, edited(side, func(node *string) bool {
				*node = w.name(*node)
				return true
			}))
		}
		text := w.unquoted(labelled.Describe())
		for i := 0; i < len(c.Times); {
			last := i
			for last+1 < len(c.Times) && c.Times[last+1] == c.Times[last]+1 {
				last++
			}
			list = append(list, viz.Band{Nodes: nodes, First: c.Times[i], Last: c.Times[last], Text: text})
			text = "" // only the first interval has the caption
			i = last + 1
		}
	}
	return list
}
