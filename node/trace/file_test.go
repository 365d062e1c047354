package trace_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"molly/node"
	"molly/node/trace"
)

const header = `{"format":"molly-trace","version":1,"system":"s","nodes":["a","b"],"order":"any"}` + "\n"

// The error for an invalid file includes the line number.
func TestReadRefuses(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"", "line 1: the file is empty"},
		{"hello\n", "line 1: not a trace"},
		{`{"format":"other","version":1}`, "line 1: not a trace"},
		{`{"format":"molly-trace","version":3,"nodes":["a"]}`, "line 1: unsupported trace version 3"},
		{`{"format":"molly-trace","version":1}`, "line 1: the header lists no nodes"},
		{`{"format":"molly-trace","version":1,"nodes":["a","a"]}`, `line 1: duplicate node name "a"`},
		{header + `{"n":1,"do":"start","id":"0000000000000001","node":"a"}`, "line 2: found event 1, expected event 0"},
		{header + `{"n":0,"do":"jump","id":"0000000000000001","node":"a"}`, `unknown event kind "jump"`},
		{header + `{"n":0,"do":"start","id":"1","node":"a"}`, `invalid event ID "1"`},
		{header + `{"n":0,"do":"start","id":"0000000000000001","node":"c"}`, `line 2: unknown node "c"`},
		{header + `{"n":0,"do":"deliver","id":"0000000000000001","node":"a"}`, "line 2: deliver has no item"},
		{header + `{"n":0,"do":"start","id":"0000000000000001","node":"a","cause":0}`, "line 2: cause 0 is not an earlier event"},
		{header + `{"n":0,"do":"start","id":"0000000000000001","node":"a","when":0}`, `unknown field "when"`},
		{header + `{"n":0,"do":"start","id":"0000000000000001","node":"a"} {}`, "more than one JSON value"},
		{header + `{"n":0,"id":"0000000000000001"}`, "line 2: the event has no \"do\" field"},
	} {
		_, err := trace.Read(strings.NewReader(c.text))
		var where *trace.FileError
		if !errors.As(err, &where) || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s\n%v, want %q", c.text, err, c.want)
		}
	}
}

// quiet is a node that does nothing.
type quiet struct{ Steps int }

func (q *quiet) Start(json.RawMessage) node.Effect {
	return node.Effect{Send: []node.Message{{To: 1, Type: "x", Body: "<hello>"}}}
}
func (q *quiet) Deliver(int, node.Message) node.Effect       { q.Steps++; return node.Effect{} }
func (q *quiet) Fire(node.Timer) node.Effect                 { return node.Effect{} }
func (q *quiet) Command(string, json.RawMessage) node.Effect { return node.Effect{} }
func (q *quiet) Restart(bool) node.Effect                    { return node.Effect{} }
func (q *quiet) State() any                                  { return *q }

func recorded(t *testing.T) (*node.System, *trace.Trace) {
	t.Helper()
	s := &node.System{Name: "s", Nodes: []string{"a", "b"}, New: func(int) node.Node { return &quiet{} },
		Setup: []node.Action{{Kind: node.Start, Node: 0, Body: []byte(`{"peers":["b"]}`)}, {Kind: node.Start, Node: 1}}}
	w, err := node.Begin(s)
	if err != nil {
		t.Fatal(err)
	}
	w.Digests = true
	for len(w.Enabled(nil)) > 0 {
		if _, err := w.Do(node.Action{Kind: node.Deliver, Item: w.Enabled(nil)[0].ID}); err != nil {
			t.Fatal(err)
		}
	}
	return s, trace.Of(w, trace.Header{Seed: "7"})
}

// A diverging replay reports the event and the difference.
func TestReplayDiffers(t *testing.T) {
	s, good := recorded(t)
	if w, err := trace.Replay(s, good); err != nil || len(w.Events()) != 4 {
		t.Fatal(err)
	}
	for _, c := range []struct {
		change func(tr *trace.Trace)
		want   string
	}{
		{func(tr *trace.Trace) { tr.Nodes = []string{"a"} }, "the trace has nodes [a], but the system has [a b]"},
		{func(tr *trace.Trace) { tr.Order = "fifo" }, `the trace has delivery order "fifo"`},
		{func(tr *trace.Trace) { tr.Records[2].Digest++ }, "differs at event 2: the state of b"},
		{func(tr *trace.Trace) { tr.Records[0].Sent[0].Body = []byte(`"bye"`) }, "differs at event 0: the messages sent"},
		{func(tr *trace.Trace) { tr.Records[2].Item = 5 }, "differs at event 2: deliver: no message or timer"},
		{func(tr *trace.Trace) { tr.Records[2].Violation = &node.Violation{Fingerprint: "bad"} }, "differs at event 2: the violation"},
		{func(tr *trace.Trace) { tr.Records[1].Node = "" }, `event 1: unknown node ""`},
	} {
		tr := *good
		tr.Records = append([]trace.Record{}, good.Records...)
		tr.Records[0].Sent = append([]trace.Made{}, good.Records[0].Sent...)
		c.change(&tr)
		if _, err := trace.Replay(s, &tr); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%v, want %q", err, c.want)
		}
	}
}

// Any input gives a trace or an error, and an accepted trace survives a round trip.
func FuzzRead(f *testing.F) {
	f.Add([]byte(header))
	f.Add([]byte(header + `{"n":0,"do":"start","id":"0000000000000001","node":"a"}`))
	f.Fuzz(func(t *testing.T, file []byte) {
		tr, err := trace.Read(bytes.NewReader(file))
		if err != nil {
			return
		}
		var first, second bytes.Buffer
		if err := tr.Write(&first); err != nil {
			t.Fatal(err)
		}
		again, err := trace.Read(bytes.NewReader(first.Bytes()))
		if err != nil {
			t.Fatalf("%v\n%s", err, first.Bytes())
		}
		if err := again.Write(&second); err != nil || first.String() != second.String() {
			t.Fatalf("%v\n%s\n%s", err, first.String(), second.String())
		}
	})
}
