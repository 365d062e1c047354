package liveview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"molly/history"
	"molly/internal/code/live"
	"molly/internal/code/live/check"
	"molly/internal/code/live/workload"
	"molly/viz"
)

const (
	// Above readableMessages, a diagram omits retransmissions and heartbeats.
	readableMessages = 40
	maxStates        = 30 // published states; with more, a diagram shows none
	maxMessages      = 400
)

// Diagram returns the space-time diagram of a trace. Rows are logical times, and no event is in an
// earlier row than its predecessor. Of a long failure, it shows the same operations as the report.
func Diagram(t *live.Trace, bodies bool) viz.Trace {
	d := &diagramBuilder{
		Title: t.Config.Workload, Nodes: places(t), First: 1,
		source:    t,
		converges: workload.Find(t.Config.Workload).Converges,
		clock:     map[string]int{},
		sent:      map[int]int{},
		began:     map[int]int{},
	}
	slice := selection(t)
	if t.Violation == nil {
		slice = slice.Whole()
	}
	selected := slice.InputIDs()
	shown, total := shownMessages(t, slice)
	var parts []string
	if all := len(slice.Whole().InputIDs()); len(selected) < all {
		parts = append(parts, fmt.Sprintf("%d of %d inputs", len(selected), all))
	}
	if len(shown) < total {
		parts = append(parts, fmt.Sprintf("%d of %d messages", len(shown), total))
	}
	if accepted := t.Config.Accept; len(accepted) > 0 {
		parts = append(parts, "accepting "+strings.Join(accepted, " and "))
	}
	if parts != nil {
		d.Title += " (" + strings.Join(parts, ", ") + ")"
	}
	states := 0
	for _, e := range t.Events {
		if e.Kind == live.State {
			states++
		}
	}
	inputs := live.ByID(t.Inputs)
	for i, e := range t.Events {
		in := inputs[e.Input]
		isMessage := e.Kind == live.Send || isArrival(e)
		if in != nil && !isMessage && !selected[in.ID] {
			continue
		}
		switch e.Kind {
		case live.Final, live.Invoke, live.Complete:
			d.addOperation(e, in)
			if e.Kind == live.Invoke && in == nil && sendsAny(t, i, shown) {
				d.mark(e.Node, d.completed, "final "+e.Text)
			}
		case live.Log:
			d.mark(e.Node, 0, e.Text)
		case live.State:
			if states <= maxStates {
				d.addState(e)
			}
		case live.Note:
			d.addNote(e)
		case live.Begin:
			d.beginFault(in)
		case live.End:
			d.endFault(in)
		case live.Send:
			if shown[i] {
				d.sent[i] = d.advance(e.Node, 0)
			}
		case live.Deliver, live.Drop:
			if shown[e.Ref] {
				d.addMessage(e, bodies)
			}
		}
	}
	d.Last = max(d.Last, 1)
	d.addOutcomes()
	return d.Trace
}

// sendsAny reports whether a node sends one of the messages while its operation is outstanding.
func sendsAny(t *live.Trace, invocation int, messages map[int]bool) bool {
	for i, e := range t.Events[invocation:] {
		if e.Kind == live.Complete && e.Ref == invocation {
			break
		}
		if messages[invocation+i] && e.Node == t.Events[invocation].Node {
			return true
		}
	}
	return false
}

// diagramBuilder assigns rows to the events of a trace, in order.
type diagramBuilder struct {
	viz.Trace
	source    *live.Trace
	converges bool // as in the workload

	clock     map[string]int // by node: its latest row
	sent      map[int]int    // by event index: the row of a send
	began     map[int]int    // by input ID: the first row of a fault
	fault     int            // the latest row in which a fault began or ended
	completed int            // the latest row in which an operation returned
	final     []viz.Cell     // the final reads to show
}

// advance moves a node to at least the given row and the last one, past the latest fault, and returns
// its row.
func (d *diagramBuilder) advance(node string, row int) int {
	d.Last = max(d.Last, row, d.fault+1)
	d.clock[node] = d.Last
	return d.clock[node]
}

// mark labels a new row of a node, later than after, and returns it.
func (d *diagramBuilder) mark(node string, after int, text string) int {
	row := d.advance(node, max(d.clock[node], after)+1)
	d.Inputs = append(d.Inputs, viz.Input{Node: node, Time: row, Text: shorten(text, 60)})
	return row
}

// addOperation adds a client's event. in is nil for the operations of the final audit.
func (d *diagramBuilder) addOperation(e live.Event, in *live.Input) {
	switch {
	case e.Kind == live.Final && d.converges:
		d.final = nil
	case e.Kind == live.Complete && in == nil:
		d.completed = d.Last
		d.addFinalRead(e)
	case e.Kind == live.Complete:
		row := d.mark(e.Node, 0, "returns "+result(d.source, e))
		d.completed = max(d.completed, row)
	case e.Kind == live.Invoke && in != nil && d.source.Config.OpenFlow():
		d.fault = d.mark(e.Node, d.Last, e.Text) - 1 // like a fault, it can affect any switch
	case e.Kind == live.Invoke && in != nil:
		d.mark(e.Node, d.completed, e.Text)
	}
}

// addFinalRead shows a final read if it is known to be wrong, or known to be correct.
func (d *diagramBuilder) addFinalRead(e live.Event) {
	v := cmp.Or(d.source.Violation, &live.Violation{})
	if !d.converges && !slices.Contains(v.Witnesses, e.Ref) {
		return
	}
	wrong := slices.Contains(v.Nodes, e.Node) || (!d.converges && v.Nodes == nil)
	onlyFirstValue := v.Kind == check.LostValue && v.Lost == 0
	checked := e.Text == string(history.OK) && v.Nodes != nil && !onlyFirstValue
	if wrong || checked {
		d.final = append(d.final, viz.Cell{Node: e.Node, Text: shorten(result(d.source, e), 24), Missing: wrong})
	}
}

func (d *diagramBuilder) addState(e live.Event) {
	row := d.advance(e.Node, d.clock[e.Node]+1)
	text := shorten(strings.Trim(string(e.Body), "{}"), 60)
	d.Changes = append(d.Changes, viz.Change{Node: e.Node, Time: row, Kind: viz.Note, Text: text})
}

func (d *diagramBuilder) addNote(e live.Event) {
	row := d.Last
	text, _, _ := strings.Cut(e.Text, " (")
	d.Changes = append(d.Changes, viz.Change{Node: e.Node, Time: row, Kind: viz.Removed, Text: text})
}

// addFaultRow labels a new row after all others.
func (d *diagramBuilder) addFaultRow(in *live.Input, text string) {
	d.Last++
	d.fault = d.Last
	d.Inputs = append(d.Inputs, viz.Input{Node: d.source.Config.Name(anchor(in)), Time: d.fault, Text: text})
}

func (d *diagramBuilder) beginFault(in *live.Input) {
	config := d.source.Config
	d.addFaultRow(in, in.Describe(config))
	d.began[in.ID] = d.fault
	if in.Fault == live.Crash {
		d.Crashes = append(d.Crashes, viz.Crash{Node: config.Name(in.Node), Time: d.fault})
	}
}

func (d *diagramBuilder) endFault(in *live.Input) {
	config := d.source.Config
	d.addFaultRow(in, recovery(in, config))
	began := d.began[in.ID]
	if !in.Restarts() {
		d.Bands = append(d.Bands, viz.Band{Nodes: config.Names(), First: began, Last: d.fault - 1})
		return
	}
	for _, n := range in.Targets(config) {
		d.Outages = append(d.Outages, viz.Outage{Node: config.Name(n), From: began, Until: d.fault})
	}
}

// addMessage adds the message that e delivers or drops.
func (d *diagramBuilder) addMessage(e live.Event, withBody bool) {
	send := d.source.Events[e.Ref]
	m := viz.Message{
		Label: cmp.Or(send.Text, "message"), From: send.Node, To: send.To,
		Sent: d.sent[e.Ref], Copy: send.Input != 0, Lost: e.Kind == live.Drop,
	}
	if m.Lost {
		m.Arrives = max(d.Last, m.Sent+1, d.fault+1)
		d.Last = m.Arrives
	} else {
		m.Arrives = d.advance(e.Node, max(m.Sent, d.clock[e.Node])+1)
	}
	if withBody {
		m.Detail = shorten(string(send.Body), 60)
	}
	d.Messages = append(d.Messages, m)
}

// addOutcomes adds the violation, if any, and the final reads that show it.
func (d *diagramBuilder) addOutcomes() {
	v := d.source.Violation
	if v == nil {
		return
	}
	readsMatter := v.Transient || !d.converges
	if len(d.final) > 0 && readsMatter && !d.source.Config.OpenFlow() {
		d.Outcomes = append(d.Outcomes, viz.Outcome{Name: "final read", Cells: d.final})
	}
	verdict := []viz.Cell{{Text: v.Summary(), Missing: true}}
	if v.Lost > 1 {
		verdict[0].Text += fmt.Sprintf("; %d values are lost in all", v.Lost)
	}
	d.Outcomes = append(d.Outcomes, viz.Outcome{Name: v.Kind, Cells: verdict})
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
func shownMessages(t *live.Trace, slice live.Slice) (shown map[int]bool, total int) {
	ready := slices.IndexFunc(t.Events, func(e live.Event) bool { return e.Kind == live.Ready })
	routed := slices.DeleteFunc(slices.Clone(t.Events), func(e live.Event) bool {
		return !isArrival(e) || e.Ref < ready
	})
	total = len(routed)
	if t.Config.Simulate && t.Config.Cluster != "" && slices.ContainsFunc(routed, notable(t)) {
		routed = slices.DeleteFunc(routed, func(e live.Event) bool { return !notable(t)(e) })
	}
	messages := slices.DeleteFunc(arrived(routed), func(send int) bool { return send > slice.End })
	selected := slice.Messages(messages, maxMessages)
	if len(messages) <= readableMessages && len(t.Inputs) <= shortRun {
		selected = append(selected, slices.DeleteFunc(messages, func(send int) bool {
			e := t.Events[send]
			return slices.Contains(live.Services, e.Node) || slices.Contains(live.Services, e.To)
		})...)
	}
	shown = map[int]bool{}
	exchanges := t.Exchanges()
	for _, send := range arrived(routed) {
		if slices.Contains(selected, send) && slices.Min(exchanges.Of(send)) > ready {
			shown[send] = true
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
