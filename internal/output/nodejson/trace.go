package nodejson

import "molly/node/trace"

// Trace is the result of molly trace.
type Trace struct {
	Schema int          `json:"schema"`
	File   string       `json:"file"`             // the trace file
	System string       `json:"system"`           // the name of the recorded system
	Target []string     `json:"target,omitempty"` // the recorded target arguments and flags
	Nodes  []string     `json:"nodes"`            // the node names
	Events []TraceEvent `json:"events"`           // the recorded events, in order

	Violation  *TraceViolation  `json:"violation,omitempty"`  // the first recorded violation
	Exact      *bool            `json:"exact,omitempty"`      // with --check: whether the replay matches
	Difference *TraceDifference `json:"difference,omitempty"` // with --check: the first mismatch
}

// TraceEvent summarizes a recorded event. The trace file has the full record.
type TraceEvent struct {
	ID   string `json:"id"`             // the event ID
	Do   string `json:"do"`             // the kind of event, such as deliver or crash
	Node string `json:"node,omitempty"` // the affected node
	Type string `json:"type,omitempty"` // the type of the message, timer or command
	Text string `json:"text"`           // a human-readable description

	Body    any       `json:"body,omitempty"`    // with --arguments: the body of the message, timer or command
	Changes *[]string `json:"changes,omitempty"` // with --states: the changes of node states
}

// NewTrace summarizes a trace.
func NewTrace(file string, t *trace.Trace) Trace {
	j := Trace{
		Schema: Schema, File: file, System: t.System, Target: t.Options, Nodes: t.Nodes,
		Events: make([]TraceEvent, len(t.Records)),
	}
	for i, r := range t.Records {
		j.Events[i] = TraceEvent{ID: r.ID.String(), Do: r.Do.String(), Node: r.Node, Type: r.Type, Text: r.String()}
	}
	if r := t.Violation(); r != nil {
		j.Violation = newTraceViolation(r.N, r.Violation)
	}
	return j
}

// Checked adds the result of a replay: its first difference, or nil.
func (j *Trace) Checked(d *trace.Difference) {
	j.Exact = new(d == nil)
	if d != nil {
		j.Difference = &TraceDifference{d.N, d.What, d.Recorded, d.Now}
	}
}
