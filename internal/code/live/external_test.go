package live

import (
	"encoding/json"
	"slices"
	"testing"

	"molly/internal/code/live/workload"
)

// lostAnswer is a run in which a fault drops the answer to a cas, and the node repeats it.
func lostAnswer() *Trace {
	c := Defaults()
	c.Command, c.Workload = []string{"node"}, "g-counter"
	cas := Event{Kind: Send, Node: "n0", To: "lin-kv", Text: "cas", Body: json.RawMessage(`{"key":1}`)}
	answer := Event{Kind: Send, Node: "lin-kv", To: "n0", Text: "cas_ok", Body: json.RawMessage(`{}`)}
	return &Trace{
		Config: c,
		Inputs: []Input{
			{ID: 1, Fault: ServiceLoss, Until: 9}, {ID: 2, Op: &workload.Op{F: "add", Value: json.RawMessage("1")}},
		},
		Events: []Event{
			{Kind: Ready}, {Kind: Begin, Input: 1}, {Kind: Invoke, Node: "n0", Input: 2, Text: "add 1"},
			cas, {Kind: Deliver, Node: "lin-kv", Ref: 3}, answer, {Kind: Drop, Node: "n0", Ref: 5, Input: 1},
			{Kind: End, Input: 1},
			cas, {Kind: Deliver, Node: "lin-kv", Ref: 8}, answer, {Kind: Deliver, Node: "n0", Ref: 10},
		},
	}
}

func TestScriptDoesNotImitateRemovedServiceFault(t *testing.T) {
	trace := lostAnswer()
	if script := trace.Script(trace.Inputs); !slices.ContainsFunc(script, func(s step) bool { return s.Kind == Drop }) {
		t.Errorf("the whole script lacks the drop: %v", script)
	}
	if script := trace.Script(trace.Inputs[1:]); slices.ContainsFunc(script, step.isMessage) {
		t.Errorf("the script holds messages without the fault: %v", script)
	}
}

func TestLostCallComesWithItsRetry(t *testing.T) {
	trace := lostAnswer()
	if got := lostCalls(trace, []int{3, 8}, trace.Exchanges()); !slices.Equal(got, []int{3, 8}) {
		t.Errorf("got %v", got)
	}
}

func TestOnlyTheLastCallCanBlockANode(t *testing.T) {
	trace := lostAnswer()
	if call := trace.lastLostCall("n0"); call != nil {
		t.Errorf("the node has retried, but got %v", call)
	}
	trace.Events = trace.Events[:8]
	if trace.lastLostCall("n0") != &trace.Events[3] || trace.lastLostCall("n1") != nil {
		t.Error("only n0 waits for its cas")
	}
}

func TestTraceHasTheOldestVersionThatSuffices(t *testing.T) {
	trace := lostAnswer()
	plain := &Trace{Config: trace.Config}
	for want, trace := range map[int]*Trace{1: plain, 3: trace} {
		text, _ := trace.Encode()
		var h struct{ Version int }
		_ = json.Unmarshal(text[:slices.Index(text, '\n')], &h)
		if _, err := Decode(text); err != nil || h.Version != want {
			t.Errorf("got version %d and %v, want version %d", h.Version, err, want)
		}
	}
}
