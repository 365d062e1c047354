package nodetext

import (
	"encoding/json"
	"fmt"
	"testing"

	"molly/explore/replay"
	"molly/history"
	"molly/node"
	"molly/node/trace"
)

func TestWitnessOmitsIrrelevantOperations(t *testing.T) {
	var recorded trace.Trace
	for i, op := range []history.Event{
		{Type: history.Invoke, ID: "pending write", F: history.Write, Key: "x", Value: []byte("1")},
		{Type: history.Invoke, ID: "other key", F: history.Write, Key: "y", Value: []byte("2")},
		{Type: history.Invoke, ID: "failed", F: history.Write, Key: "x", Value: []byte("3")},
		{Type: history.Fail, ID: "failed"},
		{Type: history.Invoke, ID: "pending read", F: history.Read, Key: "x"},
		{Type: history.Invoke, ID: "last", F: history.Read, Key: "x"},
		{Type: history.OK, ID: "last", Value: []byte("4")},
	} {
		record := trace.Record{N: i, Node: "a", Ops: []history.Event{op}}
		recorded.Records = append(recorded.Records, record)
	}
	const want = "  from event 0: a: write x 1 (unknown)\n  events 5 to 6: a: read x = 4\n"
	if got := Witness(&recorded); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAcceptedReplayHasNoDiagnostic(t *testing.T) {
	result := &replay.Result{Status: replay.Violated, Violation: &node.Violation{}}
	result.Trace = &trace.Trace{}
	for _, result.Accepted = range []bool{false, true} {
		if _, reported := Replayed("molly", result); reported == result.Accepted {
			t.Errorf("accepted %t, reported %t", result.Accepted, reported)
		}
	}
}

type constantNode struct{ node.Node }

func (constantNode) Start(json.RawMessage) node.Effect { return node.Effect{} }
func (constantNode) State() any                        { return 1 }

func TestStateChangesOmitUnchangedNodes(t *testing.T) {
	system := &node.System{
		Nodes: []string{"a", "b"}, New: func(int) node.Node { return constantNode{} },
		Setup: []node.Action{{Kind: node.Start, Node: 0}, {Kind: node.Start, Node: 1}},
	}
	world, err := node.Begin(system)
	if err != nil {
		t.Fatal(err)
	}
	defer world.Close()
	changes, err := StateChanges(system, trace.Of(world, trace.Header{}))
	if got := fmt.Sprint(changes); err != nil || got != "[[a = 1] [b = 1]]" {
		t.Errorf("got %s, error %v", got, err)
	}
}
