package perfview

import (
	"strings"
	"testing"
	"time"

	"molly/explore/perf"
)

// Only a goal is reached node by node. Under --until, a node without a time is merely idle.
func TestStuckNodesNeedAGoal(t *testing.T) {
	for _, perNode := range []bool{false, true} {
		r := &perf.Result{
			Verdict: perf.Stuck, Nodes: []string{"a", "b"}, PerNode: perNode,
			Times: []time.Duration{1}, Slow: &perf.Run{Completed: []time.Duration{1, -1}},
		}
		if text := Text(r); strings.Contains(text, "stuck      b\n") != perNode {
			t.Errorf("per node %t:\n%s", perNode, text)
		}
	}
}
