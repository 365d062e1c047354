package view

import (
	"fmt"
	"strings"

	"molly/eval"
	"molly/failure"
	"molly/viz"
)

// delivered returns a trace message with the outcome of a delivery.
func delivered(m viz.Message, d failure.Delivery) viz.Message {
	m.Arrives, m.Late, m.Copy, m.Lost = d.Time, d.Late, d.Copy, !d.Arrived()
	switch {
	case d.AfterEnd:
		m.Ending = viz.AfterEnd
	case d.Taken.Kind == failure.Outage:
		m.Ending = viz.AtReceiver
	}
	m.Cause = causes(d)
	return m
}

// causes returns the notation of the faults that lose or delay a message.
func causes(d failure.Delivery) string {
	list := d.Faults()
	if d.Lost && len(list) == 0 {
		return "no node"
	}
	return failure.Names(list)
}

// addNodeEvents adds a run's node events to a trace: crashes, outages, pauses, clock faults and
// inputs.
func addNodeEvents(t *viz.Trace, run *eval.Run) {
	p := run.Program()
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
			in, _ := p.InputOf(f)
			node, rest, _ := About(run.Nodes(), in.Args)
			name := p.SourceName(in.Relation)
			if c := p.Relations[in.Relation].Choice; c != nil && c.Deletes {
				name = "delete " + name
			}
			if f.IsChoice() {
				name = f.ChoiceVerb() + " " + name
			}
			if f.Kind == failure.LostWrite && strings.HasPrefix(f.Node, failure.AsOfPrefix) {
				name = "last durable: " + name
			} else if f.Kind == failure.LostWrite && strings.HasPrefix(f.Node, failure.OldPrefix) {
				name = "reverts to " + name
			} else if f.Kind == failure.LostWrite {
				name = "loses " + name
			}
			t.Inputs = append(t.Inputs, viz.Input{Node: node, Time: f.Time, Text: name + "(" + rest + ")", Fault: f.Kind.IsFault()})
		}
	}
}

// bands returns a band for each interval of each partition in a scenario.
func bands(scenario failure.Scenario) (list []viz.Band) {
	cuts, _ := scenario.Cuts()
	for _, c := range cuts {
		var nodes []string
		for _, side := range c.Sides {
			nodes = append(nodes, side...)
		}
		text := c.Describe()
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
