package search

import (
	"bytes"
	"context"
	"regexp"
	"slices"
	"strings"
	"testing"

	"molly/internal/code/live"
)

// A locking backend loses the requests of clients that match a pattern, at some nodes.
type locking struct {
	live.Backend
	locked *regexp.Regexp
	nodes  []int
}

func (l locking) Send(node int, line []byte) error {
	// The first operations succeed, so that only the final updates can show the lock.
	late := l.Now().Seconds() > 1
	if late && slices.Contains(l.nodes, node) && bytes.Contains(line, []byte(`"src":"c`)) && l.locked.Match(line) {
		return nil
	}
	return l.Backend.Send(node, line)
}

func TestLockedKeyIsNoPass(t *testing.T) {
	for _, test := range []struct{ workload, locked, want string }{
		{"lin-kv", `"key":[12],.*"type":"(write|cas)"`, "write"},
		{"kafka", `"key":"[12]".*"type":"send"`, "send"},
		{"kafka", `"offsets":\{"[12]".*"type":"commit_offsets"`, "commit_offsets"},
		{"txn-rw-register", `\["w",[123],`, "txn"},
		{"txn-list-append", `\["append",[123],`, "txn"},
	} {
		for name, nodes := range map[string][]int{"all nodes": {0, 1}, "one node": {1}} {
			bubble(t, test.workload+" "+test.want+" at "+name, func(t *testing.T) {
				e, c, o := setup(test.workload, "correct")
				c.Nodes, o.Runs, o.Plan.Rate, e.Replays = 2, 1, 60, 0
				c.RequestTimeout /= 100
				e.Open = func(ctx context.Context, c live.Config) (live.Backend, error) {
					return locking{must(openGoroutines(ctx, c)), regexp.MustCompile(test.locked), nodes}, nil
				}
				r := must(e.Random(t.Context(), c, o))
				report := r.Gap
				for _, failure := range r.Failures {
					report += failure.Violation.Text
				}
				if !strings.Contains(report, " "+test.want+" ") || !strings.Contains(report, " on key ") {
					t.Errorf("got %q, want a stalled %s with its key", report, test.want)
				}
			})
		}
	}
}

// With --rate 0, the checker sees the final updates.
func TestFinalUpdatesAreLegal(t *testing.T) {
	for _, name := range []string{"lin-kv", "kafka", "txn-rw-register", "txn-list-append"} {
		bubble(t, name, func(t *testing.T) {
			e, c, _ := setup(name, "correct")
			c.Idle = c.Latency
			if tr := must(live.Run(t.Context(), e.Open, c, nil, nil)); tr.Violation != nil || tr.Gap != "" {
				t.Error(tr.Violation, tr.Gap)
			}
		})
	}
}
