package lamport

import (
	"strings"
	"testing"

	"molly/viz"
)

func TestPausesAndLocalFaults(t *testing.T) {
	trace := viz.Trace{
		Nodes: []string{"a", "b"}, First: 1, Last: 6, Quiet: 1,
		Pauses: []viz.Outage{{Node: "a", From: 2, Until: 5}},
		Inputs: []viz.Input{{Node: "b", Time: 3, Text: "clock +1", Fault: true}},
		Faults: []viz.Fault{{Text: "P(a,2,5)", Place: "a", Time: 2}, {Text: "K(b,3)", Place: "b", Time: 3}},
	}
	classes := map[string]int{}
	for _, it := range Draw(trace, Options{}).Items {
		classes[it.Class]++
	}
	if classes["pause"] != 1 || classes["fault"] != 2 || classes["unseen"]+classes["input"] != 0 {
		t.Errorf("items: %v", classes)
	}
	if text := viz.SpaceTime(trace); !strings.Contains(text, "↯ paused until 5") || !strings.Contains(text, "↯ clock +1") {
		t.Errorf("text diagram:\n%s", text)
	}
}
