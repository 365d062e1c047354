package session

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"molly/node"
	"molly/node/trace"
)

// result is everything that a step produced. A node whose code has changed, or that is not
// deterministic, can produce another result when the step is repeated.
type result struct {
	record trace.Record
	// state is the JSON state of the node after the step. It is nil if no node took the step, or if
	// the world has moved on.
	state json.RawMessage
	// cleared has the types of the timers that the step cleared. The record has only their IDs.
	cleared []string
}

// resultOf returns the result of an event of the current execution.
func (x *Session) resultOf(e *node.Event) result {
	r := result{record: trace.RecordOf(x.System.Nodes, e)}
	for _, timer := range e.Gone {
		r.cleared = append(r.cleared, timer.Type)
	}
	if e.Node < 0 || e.Index < len(x.World.Events())-1 {
		return r
	}
	var err error
	if r.state, err = json.Marshal(x.World.State(e.Node)); err != nil {
		r.state, _ = json.Marshal("cannot be encoded as JSON: " + err.Error()) // a string always encodes
	}
	return r
}

// compare returns the first difference from a later result of the same step, or nil. Unlike the
// replay of a trace, it also compares texts, because the history displays them.
func (r result) compare(now result) *trace.Difference {
	was, is := r.record, now.record
	differ := func(what, before, after string) *trace.Difference {
		return &trace.Difference{N: was.N, What: what, Recorded: before, Now: after}
	}
	if was.Broken != is.Broken {
		return differ("the failure of "+is.Node, was.Broken, is.Broken)
	}
	if r.state != nil && now.state != nil && !bytes.Equal(r.state, now.state) {
		return differ("the state of "+is.Node, string(r.state), string(now.state))
	}
	if !slices.Equal(r.cleared, now.cleared) {
		return differ("the timers cleared", strings.Join(r.cleared, ", "), strings.Join(now.cleared, ", "))
	}
	if d := was.Compare(is); d != nil {
		return d
	}
	if was.Violation != nil && was.Violation.Text != is.Violation.Text {
		return differ("the violation", was.Violation.Text, is.Violation.Text)
	}
	if before, after := strings.Join(was.Notes, "; "), strings.Join(is.Notes, "; "); before != after {
		return differ("the notes", before, after)
	}
	return nil
}

// NodeState returns the JSON state of the node that took the last step, or nil if it is unknown.
func (s *State) NodeState() json.RawMessage { return s.result.state }

// Reload restarts the processes of all nodes, so that they run their current code, and replays the
// current path as [Session.Travel] does. If the last replay has failed, for example because of a
// syntax error in a node, it tries that path again.
func (x *Session) Reload() error {
	x.World.Reset()
	if x.System.Reload != nil {
		x.System.Reload()
	}
	return x.replay(cmp.Or(x.unreached, x.Current))
}
