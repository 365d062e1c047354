package live

import (
	"fmt"
	"slices"
	"testing"
)

func TestMessagesIncludeTheOneBeforeAnExit(t *testing.T) {
	tr := &Trace{Config: Config{Workload: "broadcast"}, Violation: &Violation{Kind: NodeExit, Exited: "n1"}}
	var sends []int
	deliver := func(to, messageType string) int {
		send := len(tr.Events)
		sends = append(sends, send)
		tr.Events = append(tr.Events,
			Event{Kind: Send, Node: "n0", To: to, Text: messageType}, Event{Kind: Deliver, Node: to, Ref: send})
		return send
	}
	for i := range 20 {
		deliver("n2", fmt.Sprint("harmless", i))
	}
	fatal := deliver("n1", "compact")
	for range 10 { // before Molly notices the exit
		deliver("n1", "gossip")
	}
	if got := tr.Slice().Messages(sends, 12); !slices.Contains(got, fatal) {
		t.Errorf("%v lacks %d", got, fatal)
	}
}
