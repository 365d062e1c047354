package view

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"molly/internal/live"
	"molly/internal/live/workload"
	"molly/viz"
)

const (
	// Above readableMessages, a diagram omits retransmissions and heartbeats.
	readableMessages = 40
	maxStates        = 30 // published states; with more, a diagram shows none
	maxMessages      = 400
)

// Diagram returns the space-time diagram of a trace. Rows are logical times that respect
// happens-before, the real-time order of operations, and the start and end of each fault.
func Diagram(t *live.Trace, bodies bool) viz.Trace {
	d := viz.Trace{Title: t.Config.Workload, Nodes: places(t), First: 1}
	shown, total := shownMessages(t)
	if len(shown) < total {
		d.Title += fmt.Sprintf(" (%d of %d messages)", len(shown), total)
	}
	inputs := live.ByID(t.Inputs)
	clock, sent, began := map[string]int{}, map[int]int{}, map[int]int{}
	fault, completed := 0, 0 // the latest rows of these kinds
	advance := func(node string, row int) int {
		clock[node] = max(clock[node], row, fault+1)
		d.Last = max(d.Last, clock[node])
		return clock[node]
	}
	mark := func(node string, after int, text string) int {
		row := advance(node, max(clock[node], after)+1)
		d.Inputs = append(d.Inputs, viz.Input{Node: node, Time: row, Text: shorten(text, 60)})
		return row
	}
	label := func(in *live.Input, text string) {
		d.Inputs = append(d.Inputs, viz.Input{Node: t.Config.Name(anchor(in)), Time: fault, Text: text})
	}
	var final []viz.Cell
	states := 0
	for _, e := range t.Events {
		if e.Kind == live.State {
			states++
		}
	}
	converges := workload.Find(t.Config.Workload).Converges
	for i, e := range t.Events {
		ref, in := t.Events[e.Ref], inputs[e.Input]
		switch {
		case e.Kind == live.Final && converges:
			final = nil
		case e.Kind == live.Complete && in == nil:
			v := cmp.Or(t.Violation, &live.Violation{})
			wrong := slices.Contains(v.Nodes, e.Node) || !converges && v.Nodes == nil
			if converges || slices.Contains(v.Witnesses, e.Ref) {
				final = append(final, viz.Cell{Node: e.Node, Text: shorten(result(e), 24), Missing: wrong})
			}
		case e.Kind == live.Complete:
			completed = max(completed, mark(e.Node, 0, "returns "+result(e)))
		case e.Kind == live.Invoke && in != nil && t.Config.OpenFlow():
			fault = mark(e.Node, d.Last, e.Text) - 1 // like a fault, it can affect any switch
		case e.Kind == live.Invoke && in != nil:
			mark(e.Node, completed, e.Text)
		case e.Kind == live.Log:
			mark(e.Node, 0, e.Text)
		case e.Kind == live.State && states <= maxStates:
			row := advance(e.Node, clock[e.Node]+1)
			text := shorten(strings.Trim(string(e.Body), "{}"), 60)
			d.Changes = append(d.Changes, viz.Change{Node: e.Node, Time: row, Kind: viz.Note, Text: text})
		case e.Kind == live.Note:
			note, _, _ := strings.Cut(e.Text, " (")
			d.Changes = append(d.Changes, viz.Change{Node: e.Node, Time: max(fault, clock[e.Node]), Kind: viz.Removed, Text: note})
		case e.Kind == live.Begin:
			d.Last++
			fault, began[in.ID] = d.Last, d.Last
			label(in, in.Describe(t.Config))
			if in.Fault == live.Crash {
				d.Crashes = append(d.Crashes, viz.Crash{Node: t.Config.Name(in.Node), Time: fault})
			}
		case e.Kind == live.End:
			d.Last++
			fault = d.Last
			label(in, recovery(in, t.Config))
			if in.Restarts() {
				for _, n := range in.Targets(t.Config) {
					d.Outages = append(d.Outages, viz.Outage{Node: t.Config.Name(n), From: began[in.ID], Until: fault})
				}
			} else {
				d.Bands = append(d.Bands, viz.Band{Nodes: t.Config.Names(), First: began[in.ID], Last: fault - 1})
			}
		case e.Kind == live.Send && shown[i]:
			sent[i] = advance(e.Node, 0)
		case (e.Kind == live.Deliver || e.Kind == live.Drop) && shown[e.Ref]:
			m := viz.Message{
				Label: cmp.Or(ref.Text, "message"), From: ref.Node, To: ref.To,
				Sent: sent[e.Ref], Copy: ref.Input != 0, Lost: e.Kind == live.Drop,
			}
			if m.Lost {
				m.Arrives = max(m.Sent, fault) + 1
				d.Last = max(d.Last, m.Arrives)
			} else {
				m.Arrives = advance(e.Node, max(m.Sent, clock[e.Node])+1)
			}
			if bodies {
				m.Detail = shorten(string(ref.Body), 60)
			}
			d.Messages = append(d.Messages, m)
		}
	}
	d.Last = max(d.Last, 1)
	if v := t.Violation; v != nil {
		if len(final) > 0 && (v.Transient || !converges) && !t.Config.OpenFlow() {
			d.Outcomes = append(d.Outcomes, viz.Outcome{Name: "final read", Cells: final})
		}
		verdict := []viz.Cell{{Text: v.Summary(), Missing: true}}
		d.Outcomes = append(d.Outcomes, viz.Outcome{Name: v.Kind, Cells: verdict})
	}
	return d
}

// anchor returns the node at which a fault is labelled.
func anchor(in *live.Input) int {
	side := in.From
	if in.Fault == live.Partition && len(in.To) < len(side) {
		side = in.To
	}
	if len(side) == 0 {
		return in.Node
	}
	return side[0]
}

// shownMessages selects messages by the index of their Send event. It omits initialization.
func shownMessages(t *live.Trace) (shown map[int]bool, total int) {
	ready := slices.IndexFunc(t.Events, func(e live.Event) bool { return e.Kind == live.Ready })
	routed := slices.DeleteFunc(slices.Clone(t.Events), func(e live.Event) bool {
		return e.Kind != live.Deliver && e.Kind != live.Drop || e.Ref < ready
	})
	total = len(routed)
	if t.Config.Simulate && t.Config.Cluster != "" && slices.ContainsFunc(routed, notable(t)) {
		routed = slices.DeleteFunc(routed, func(e live.Event) bool { return !notable(t)(e) })
	}
	shown = map[int]bool{}
	seen := map[string]bool{}
	for _, e := range routed {
		send := t.Events[e.Ref]
		key := fmt.Sprintln(e.Kind, send.Node, send.To, send.Text, workload.Taints(send.Body))
		if len(shown) < maxMessages && (len(routed) <= readableMessages || !seen[key]) {
			shown[e.Ref], seen[key] = true, true
		}
	}
	return shown, total
}

// notable selects the arrivals of packets that carry a value of the workload or that a fault affected.
func notable(t *live.Trace) func(live.Event) bool {
	const late = 100 * time.Millisecond
	return func(e live.Event) bool {
		send := t.Events[e.Ref]
		return e.Input != 0 || e.At-send.At > late || len(workload.Taints([]byte(send.Text))) > 0
	}
}
