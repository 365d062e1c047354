package main

import (
	"fmt"
	"strings"
	"testing"

	"molly/internal/base/census"
)

// A command does not repeat an evaluation. Showing every round takes a second evaluator, because the
// search's evaluator skips, before EOT, the relations that only the invariant reads. Each summary adds a
// run without the fault, and four evaluators and seven runs that test its wait. The lineage of a report adds the runs of its panels.
//
// The counts belong to the process, so this test must not run in parallel with others.
func TestEvaluations(t *testing.T) {
	folder := t.TempDir()
	for _, c := range []struct {
		command                  string
		evaluators, spaces, runs int
	}{
		{"verify delivery/simple", 7, 1, 12},                                  // one of each runs the counterexample for longer
		{"verify delivery/simple --draw DIR/a.svg --report DIR/a", 11, 1, 22}, // the page reuses the cause,
		{"draw delivery/simple --counterexample --difference -o DIR/b.svg", 6, 1, 12},
		{"report delivery/simple -o DIR/c", 11, 1, 24}, // its header states whether the run recovers
		{"run delivery/simple --omit a:b:1", 1, 0, 1},
		{"explain delivery/simple --omit a:b:1", 5, 1, 9},
		{"hazard delivery/simple", 1, 1, 3},
		{"count delivery/simple", 1, 1, 1},
		{"test delivery/simple", 8, 5, 7}, // five expectations, and the doubts of those that pass
	} {
		census.Evaluators.Store(0)
		census.Spaces.Store(0)
		census.Runs.Store(0)
		var out strings.Builder
		args := strings.Fields(strings.ReplaceAll(c.command, "DIR", folder))
		if code := run(args, nil, &out, &out); code > exitCounterexample {
			t.Fatalf("molly %s exited with %d, want a verdict:\n%s", c.command, code, &out)
		}
		got := fmt.Sprint(census.Evaluators.Load(), census.Spaces.Load(), census.Runs.Load())
		if want := fmt.Sprint(c.evaluators, c.spaces, c.runs); got != want {
			t.Errorf("molly %s: evaluators, spaces and runs = %s, want %s", c.command, got, want)
		}
	}
}
