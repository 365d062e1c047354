// Package steps converts a recorded execution of asynchronous nodes to the input of a space-time
// diagram.
//
// Times are logical: each event is placed as early as happens-before allows, so concurrent events
// appear side by side.
package steps

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/mattn/go-runewidth"

	"molly/node"
	"molly/node/trace"
	"molly/viz"
)

// Options select the details to draw.
type Options struct {
	// Bodies adds the message bodies to the labels.
	Bodies bool
	// Timers marks each timer that fires.
	Timers bool
}

// Trace converts an execution to the input of a space-time diagram.
func Trace(t *trace.Trace, o Options) viz.Trace {
	d := &drawing{trace: t, options: o, ranks: t.Ranks(), out: viz.Trace{Title: t.System, Nodes: t.Nodes, First: 1, Last: 1, Quiet: 2}, made: map[node.ID]int{}, taken: map[node.ID]int{}}
	for i, r := range t.Records {
		d.out.Last = max(d.out.Last, d.ranks[i])
		for _, m := range r.Sent {
			d.made[m.ID] = i
		}
		if r.Item != 0 && r.Do != node.Duplicate {
			d.taken[r.Item] = i
		}
	}
	for i := range t.Records {
		d.event(i)
	}
	d.messages()
	d.outages()
	return d.out
}

// drawing is a conversion in progress.
type drawing struct {
	trace   *trace.Trace
	options Options
	ranks   []int
	out     viz.Trace
	made    map[node.ID]int // by message: the event that sent it
	taken   map[node.ID]int // the event that delivered, dropped or changed it
}

// event marks everything about an event except its messages.
func (d *drawing) event(i int) {
	r := d.trace.Records[i]
	mark := func(name, text string) {
		d.out.Inputs = append(d.out.Inputs, viz.Input{Node: name, Time: d.ranks[i], Text: text})
	}
	switch r.Do {
	case node.Fire:
		if d.options.Timers {
			mark(r.Node, r.Type)
		}
	case node.Command:
		if r.Type == "crash" { // in a Dedalus program, this command crashes the node
			d.out.Crashes = append(d.out.Crashes, viz.Crash{Node: r.Node, Time: d.ranks[i]})
			break
		}
		mark(r.Node, strings.TrimSpace(r.Type+" "+d.body(r.Body)))
	case node.Cut, node.Heal:
		if i == 0 || d.trace.Records[i-1].Do != r.Do { // consecutive link changes share one mark
			mark(r.From, d.links(i))
		}
	case node.Stabilize:
		mark(d.trace.Nodes[0], "faults end")
	case node.SetState:
		mark(r.Node, "state edited")
	}
	for _, op := range r.Ops {
		if op.Type == "invoke" {
			mark(r.Node, strings.Join(strings.Fields(op.F+" "+op.Key+" "+d.body(op.Value)), " "))
		} else {
			mark(r.Node, strings.TrimSpace(fmt.Sprintf("%s %.40s", op.Type, op.Value)))
		}
	}
	if r.Broken != "" {
		d.out.Crashes = append(d.out.Crashes, viz.Crash{Node: r.Node, Time: d.ranks[i]})
	}
	if r.Violation != nil {
		name := r.Node
		if len(r.Violation.Nodes) == 1 && r.Violation.Nodes[0] < len(d.trace.Nodes) {
			name = d.trace.Nodes[r.Violation.Nodes[0]]
		}
		text, values := d.splitValues(r.Violation)
		d.out.Outcomes = append(d.out.Outcomes, viz.Outcome{Name: "violated", Cells: []viz.Cell{{Node: name, Text: text, Missing: true}}})
		if len(values) > 0 {
			d.out.Outcomes = append(d.out.Outcomes, viz.Outcome{Name: "state", Cells: values})
		}
	}
}

// splitValues separates a violated condition from the values that package predicate lists after it,
// so that each appears under its node.
func (d *drawing) splitValues(v *node.Violation) (text string, values []viz.Cell) {
	text = v.Summary()
	property, condition, _ := strings.Cut(v.Fingerprint, " ")
	if (property != "never" && property != "eventually") || !strings.HasPrefix(text, condition) {
		return text, nil
	}
	var names []string
	for _, name := range d.trace.Nodes {
		names = append(names, regexp.QuoteMeta(name))
	}
	start := regexp.MustCompile(`[:,] (` + strings.Join(names, "|") + `)(?:[.\[]| has )`)
	for _, match := range slices.Backward(start.FindAllStringSubmatchIndex(text, -1)) {
		if match[0] >= len(condition) {
			values = slices.Insert(values, 0, viz.Cell{Node: text[match[2]:match[3]], Text: text[match[2]:]})
			text = text[:match[0]]
		}
	}
	return text, values
}

// links describes a run of consecutive cut or heal events that starts at event i.
func (d *drawing) links(i int) string {
	kind := d.trace.Records[i].Do
	n := 0
	for _, r := range d.trace.Records[i:] {
		if r.Do != kind {
			break
		}
		n++
	}
	if r := d.trace.Records[i]; n == 1 {
		return fmt.Sprintf("%v %s → %s", kind, r.From, r.To)
	}
	return fmt.Sprintf("%v %d links", kind, n)
}

// body returns the truncated body of a message or a command.
func (d *drawing) body(text json.RawMessage) string {
	const maxLength = 40
	s := string(text)
	if s == "null" {
		return ""
	}
	return runewidth.Truncate(s, maxLength+1, "…")
}

// messages draws each message from its send to its delivery or loss.
func (d *drawing) messages() {
	for i, r := range d.trace.Records {
		for _, made := range r.Sent {
			from, sent, copied := r.Node, d.ranks[i], false
			switch r.Do {
			case node.Duplicate, node.Change:
				from, copied = r.From, r.Do == node.Duplicate
				if j, ok := d.made[r.Item]; ok {
					sent = d.ranks[j]
				}
			}
			m := viz.Message{Label: made.Type, From: from, To: made.To, Sent: sent, Copy: copied}
			if d.options.Bodies {
				m.Detail = d.body(made.Body)
			}
			if r.Do == node.Change {
				m.Label += " (changed)"
			}
			j, taken := d.taken[made.ID]
			switch {
			case !taken:
				m.Lost, m.Ending, m.Arrives, m.Faint = true, viz.AfterEnd, d.out.Last+1, true
			case d.trace.Records[j].Do == node.Deliver:
				m.Arrives = d.ranks[j]
			case d.trace.Records[j].Do == node.Change:
				continue // the changed message is drawn instead
			default:
				m.Lost, m.Ending, m.Arrives, m.Cause = true, viz.OnItsWay, max(sent+1, d.ranks[j]), "dropped"
			}
			d.out.Messages = append(d.out.Messages, m)
		}
	}
}

// outages draws each crash, as an outage if the node restarts.
func (d *drawing) outages() {
	down := map[string]int{}
	for i, r := range d.trace.Records {
		switch r.Do {
		case node.Crash:
			down[r.Node] = d.ranks[i]
		case node.Restart:
			if from, ok := down[r.Node]; ok && from < d.ranks[i] {
				d.out.Outages = append(d.out.Outages, viz.Outage{Node: r.Node, From: from, Until: d.ranks[i]})
			}
			delete(down, r.Node)
		}
	}
	for _, name := range d.trace.Nodes {
		if from, ok := down[name]; ok {
			d.out.Crashes = append(d.out.Crashes, viz.Crash{Node: name, Time: from})
		}
	}
}
