package steps

import (
	"testing"

	"molly/node"
	"molly/node/trace"
)

// A diagram omits a mark that is on no lane.
func TestNetworkEventsHaveALane(t *testing.T) {
	marks := Trace(&trace.Trace{
		Header:  trace.Header{Nodes: []string{"a", "b"}},
		Records: []trace.Record{{Do: node.Cut, From: "b", To: "a"}, {N: 1, Do: node.Stabilize}},
	}, Options{}).Inputs
	if len(marks) != 2 || marks[0].Node != "b" || marks[1].Node != "a" {
		t.Errorf("got %+v", marks)
	}
}
