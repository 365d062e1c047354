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

func TestSummaryOfAnomaly(t *testing.T) {
	const s = time.Second
	r := &perf.Result{
		Nodes: strings.Fields("a b c d e f g"), PerNode: true, Times: []time.Duration{s, 2 * s, 9 * s},
		Comparison: []perf.Change{{Before: s, After: 4 * s, Low: 2 * s, High: 5 * s, Regressed: true}},
		Slow: &perf.Run{
			Ending: perf.Horizon, Time: 9 * s, Completed: []time.Duration{-1, -1, -1, -1, -1, -1, -1},
			Path: []perf.Wait{{Activity: "retry", Time: 9*s - s/20, Count: 2}, {Time: s / 20}},
		},
	}
	for verdict, lines := range map[perf.Verdict][]string{
		perf.Slow: {
			"SLOW: a run took 9.00 s; the median is 2.00 s",
			"8.95 s of 9.00 s: retry, 2 times", "50.0 ms of 9.00 s: shorter waits",
		},
		perf.Stuck:     {"at the horizon, after 9.00 s", "a, b, c, d, e, and 2 more"},
		perf.Regressed: {"1.00 s → 4.00 s: 3.00 s [2.00 s, 5.00 s]  regression"},
	} {
		r.Verdict = verdict
		for _, line := range lines {
			if text := Text(r); !strings.Contains(text, line+"\n") {
				t.Errorf("missing %q in:\n%s", line, text)
			}
		}
	}
}
