package steps

import (
	"slices"
	"testing"

	"molly/node"
	"molly/node/trace"
	"molly/viz"
)

// A diagram omits a mark that is on no lane.
func TestNetworkEventsHaveALane(t *testing.T) {
	marks := Trace(&trace.Trace{
		Nodes:   []string{"a", "b"},
		Records: []trace.Record{{Do: node.Cut, From: "b", To: "a"}, {N: 1, Do: node.Stabilize}},
	}, Options{}).Inputs
	if len(marks) != 2 || marks[0].Node != "b" || marks[1].Node != "a" {
		t.Errorf("got %+v", marks)
	}
}

func TestValuesOfAConditionAreUnderTheirNodes(t *testing.T) {
	const condition = `any.x != any.x or b.y == ", a.z"`
	outcomes := Trace(&trace.Trace{
		Nodes: []string{"a", "b"},
		Records: []trace.Record{{Do: node.Start, Node: "a", Violation: &node.Violation{
			Fingerprint: "never " + condition, Text: condition + " holds: a.x is [1, 2], b.x is 3",
		}}},
	}, Options{}).Outcomes
	want := []viz.Cell{{Node: "a", Text: "a.x is [1, 2]"}, {Node: "b", Text: "b.x is 3"}}
	if len(outcomes) != 2 || outcomes[0].Cells[0].Text != condition+" holds" || !slices.Equal(outcomes[1].Cells, want) {
		t.Errorf("got %+v", outcomes)
	}
}
