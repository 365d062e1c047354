package replay_test

import (
	"encoding/json"
	"strings"
	"testing"

	"molly/explore/replay"
	"molly/node"
	"molly/node/trace"
)

// relay sends a message, if it has one, when its timer fires. Its bug is in the receiver.
type relay struct {
	node.Node
	timer, message string
	bug            bool
}

func (relay) State() any { return nil }

func (r relay) Start(json.RawMessage) node.Effect {
	return node.Effect{Set: []node.Timer{{Type: r.timer}}}
}

func (r relay) Fire(node.Timer) (e node.Effect) {
	if r.message != "" {
		e.Send = []node.Message{{To: 1, Type: r.message}}
	}
	return e
}

func (r relay) Deliver(_ int, m node.Message) (e node.Effect) {
	if r.bug {
		e.Violation = &node.Violation{Fingerprint: "failed on " + m.Type}
	}
	return e
}

func (r relay) open([]string) (*node.System, func(), error) {
	return &node.System{
		Name: "relay", Nodes: []string{"a", "b"}, New: func(int) node.Node { return r },
		Setup: []node.Action{{Kind: node.Start, Node: 0}, {Kind: node.Start, Node: 1}},
	}, func() {}, nil
}

func TestRenamedTypes(t *testing.T) {
	s, _, _ := relay{nil, "retry", "charge", true}.open(nil)
	w, err := node.Begin(s)
	if err != nil {
		t.Fatal(err)
	}
	fired, err := w.Do(node.Action{Kind: node.Fire, Item: w.Pending()[0].ID})
	if err == nil {
		_, err = w.Do(node.Action{Kind: node.Deliver, Item: fired.Sent[0].ID})
	}
	if err != nil {
		t.Fatal(err)
	}
	files := []replay.File{{Trace: trace.Of(w, trace.Header{Options: []string{"relay"}})}}
	for _, c := range []struct {
		now  relay
		want replay.Status
		text string
	}{
		{relay{nil, "resend", "charge", true}, replay.Violated, `"retry" replayed as "resend"`},
		{relay{nil, "retry", "bill", true}, replay.Violated, `"charge" replayed as "bill"`},
		{relay{nil, "resend", "bill", true}, replay.Violated, "4 of 4"},
		{relay{nil, "resend", "bill", false}, replay.OK, "4 of 4"},
		{relay{nil, "retry", "", true}, replay.OK, "no recorded message was delivered"},
	} {
		list, err := replay.Run(t.Context(), files, c.now.open, replay.Options{}, func(*replay.Result) {})
		if r := list[0]; err != nil || r.Status != c.want || !strings.Contains(r.String(), c.text) {
			t.Errorf("%+v: got %s: %v (%v)", c.now, r.Status, r, err)
		}
	}
}
