package trace

import (
	"encoding/json"
	"time"

	"molly/history"
	"molly/node"
)

// Format is the value of the format key in every trace header.
const Format = "molly-trace"

// Version is the oldest format version that this package reads.
const Version = 1

// currentVersion is the format version that this package writes. Version 2 adds seeds, times, client
// operations, the stabilize event, and an end marker that reveals truncation.
const currentVersion = 2

// Header is the first line of a trace.
type Header struct {
	Format  string   `json:"format"`
	Version int      `json:"version"`
	System  string   `json:"system"`            // the target, such as raft or delivery/ack
	Options []string `json:"options,omitempty"` // the target's command-line options
	Nodes   []string `json:"nodes"`             // their names, in order
	Order   string   `json:"order"`             // any or fifo
	Seed    string   `json:"seed,omitempty"`    // the seed of the random search that produced the trace
	About   string   `json:"about,omitempty"`   // a human-readable description
	// Expect is the expected result when the trace is replayed as a test.
	Expect Expectation `json:"expect,omitempty"`
}

// Expectation is the expected result of a replay. By default, a passing trace must replay
// identically, and a failing trace must no longer have its violation.
type Expectation string

// The expectations.
const (
	ExpectViolation Expectation = "violation" // the recorded violation is a known bug
	ExpectNone      Expectation = "none"      // no violation, though the execution may differ
)

// Record is one event: an action and its results.
type Record struct {
	N     int             `json:"n"` // its index, from 0
	Do    node.Kind       `json:"do"`
	ID    node.ID         `json:"id"`
	Item  node.ID         `json:"item,omitzero"`     // deliver, fire, drop, duplicate, change
	Node  string          `json:"node,omitempty"`    // the node that takes the step or is affected
	From  string          `json:"from,omitempty"`    // the sender of a message or of a cut link
	To    string          `json:"to,omitempty"`      // the receiver of a dropped, duplicated or changed message, or of a cut link
	Type  string          `json:"type,omitempty"`    // of the message, timer or command
	Body  json.RawMessage `json:"body,omitempty"`    // of the message, timer or command; change: the new body; start: the content
	Lost  bool            `json:"lost,omitempty"`    // restart: stable storage is lost, too
	Seed  node.ID         `json:"seed,omitzero"`     // start: seeds the node's random numbers
	At    time.Duration   `json:"at_ns,omitempty"`   // virtual time, in a timed execution
	Skew  time.Duration   `json:"skew_ns,omitempty"` // how far the node's clock is ahead of At
	Timed bool            `json:"timed,omitempty"`   // timers move the clock from this event on
	// Cause is the index of the event that created the item, if any.
	Cause *int `json:"cause,omitempty"`

	Sent      []Made          `json:"sent,omitempty"`    // messages
	Set       []Made          `json:"set,omitempty"`     // timers
	Gone      []node.ID       `json:"gone,omitempty"`    // timers that will not fire
	Renewed   []node.ID       `json:"renewed,omitempty"` // timers that were set again unchanged
	Ops       []history.Event `json:"ops,omitempty"`     // client operations
	Notes     []string        `json:"notes,omitempty"`
	Broken    string          `json:"broken,omitempty"` // why the node stopped responding
	Digest    node.ID         `json:"digest,omitzero"`  // a hash of the node's state after the event
	Violation *node.Violation `json:"violation,omitempty"`
}

// Made is a message that an event sent, or a timer that it set.
type Made struct {
	ID   node.ID         `json:"id"`
	To   string          `json:"to,omitempty"` // of a message
	Type string          `json:"type"`
	Body json.RawMessage `json:"body,omitempty"`
}

// Trace is a recorded execution.
//
// Invariant: Records[i].N == i; the names of nodes are those of the header.
type Trace struct {
	Header
	Records []Record
}

// Of records a world's execution so far, and fills in the header's format and system fields.
func Of(w *node.World, h Header) *Trace {
	h.Format, h.Version = Format, currentVersion
	h.System, h.Nodes, h.Order = w.System.Name, w.System.Nodes, w.System.Order.String()
	t := &Trace{Header: h}
	for _, e := range w.Events() {
		t.Records = append(t.Records, RecordOf(w.System.Nodes, e))
	}
	return t
}

// RecordOf returns the record of an event, given the system's node names.
func RecordOf(names []string, e *node.Event) Record {
	r := head(names, e)
	r.Notes, r.Digest, r.Violation = e.Notes, node.ID(e.Digest), e.Violation
	r.Seed, r.At, r.Skew, r.Timed, r.Ops = node.ID(e.Seed), e.At, e.Skew, e.Timed, e.Ops
	if e.Item != nil && e.Kind != node.Change {
		r.Body = body(e.Item.Body)
	}
	if e.Cause >= 0 {
		r.Cause = new(e.Cause)
	}
	for _, it := range e.Sent {
		r.Sent = append(r.Sent, Made{it.ID, names[it.To], it.Type, body(it.Body)})
	}
	for _, it := range e.Set {
		r.Set = append(r.Set, Made{it.ID, "", it.Type, body(it.Body)})
	}
	r.Gone, r.Renewed = ids(e.Gone), ids(e.Renewed)
	if e.Broken != nil {
		r.Broken = e.Broken.Error()
	}
	return r
}

// head returns the part of a record that describes the action.
func head(names []string, e *node.Event) Record {
	r := Record{N: e.Index, Do: e.Kind, ID: e.ID, Item: e.Action.Item, Type: e.Type, Body: e.Body, Lost: e.Lost}
	if e.Node >= 0 {
		r.Node = names[e.Node]
	}
	switch it := e.Item; {
	case e.Kind == node.Cut || e.Kind == node.Heal:
		r.From, r.To = names[e.Action.Node], names[e.Action.To]
	case it == nil:
	case it.Timer:
		r.Type, r.Node = it.Type, names[it.To]
	case e.Kind == node.Deliver:
		r.Type, r.From = it.Type, names[it.From]
	default:
		r.Type, r.From, r.To = it.Type, names[it.From], names[it.To]
	}
	return r
}

func ids(items []*node.Item) []node.ID {
	var list []node.ID
	for _, it := range items {
		list = append(list, it.ID)
	}
	return list
}

// body returns the JSON of a body, or nil for nil.
func body(b any) json.RawMessage {
	if b == nil {
		return nil
	}
	text, err := json.Marshal(b)
	if err != nil {
		text, _ = json.Marshal("cannot be encoded as JSON: " + err.Error())
	}
	return text
}

// Violation returns the first record with a violation, or nil.
func (t *Trace) Violation() *Record {
	for i := range t.Records {
		if t.Records[i].Violation != nil {
			return &t.Records[i]
		}
	}
	return nil
}

// Actions returns the actions that replay the trace.
func (t *Trace) Actions() ([]node.Action, error) {
	number := t.numbers()
	var list []node.Action
	for i, r := range t.Records {
		a := node.Action{Kind: r.Do, Item: r.Item, Seed: uint64(r.Seed), At: r.At, Skew: r.Skew, Timed: r.Timed}
		if r.Do == node.Stabilize {
			a.ID = r.ID
		} else if r.Do.External() {
			a.ID, a.Body, a.Type, a.Lost = r.ID, r.Body, r.Type, r.Lost
			name := r.Node
			if r.Do == node.Cut || r.Do == node.Heal {
				name = r.From
				to, ok := number[r.To]
				if !ok {
					return nil, &recordError{i, "unknown node " + quote(r.To)}
				}
				a.To = to
			}
			n, ok := number[name]
			if !ok {
				return nil, &recordError{i, "unknown node " + quote(name)}
			}
			a.Node = n
		} else if r.Do == node.Change {
			a.Body = r.Body
		}
		list = append(list, a)
	}
	return list, nil
}
