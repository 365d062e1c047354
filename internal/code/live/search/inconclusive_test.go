package search

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"molly/internal/code/live"
)

// byRun has one letter for each run: its nodes pass (p), fail (f), or refuse all clients (i).
func byRun(runs string) live.Opener {
	return func(ctx context.Context, c live.Config) (live.Backend, error) {
		run := runs[c.Seed-1]
		if run == 'f' {
			c.Command = []string{"wrong"}
		}
		nodes := must(openGoroutines(ctx, c)).(*goroutines)
		return &refuser{goroutines: nodes, refuses: func(int, bool) bool { return run == 'i' }}, nil
	}
}

func describe(r *Result) string {
	var seeds []uint64
	for _, run := range r.Inconclusive {
		seeds = append(seeds, run.Seed)
	}
	_, found, _ := strings.Cut(r.Gap, "Found with ")
	return fmt.Sprintf("%d runs, %d failed, inconclusive %v, %s", r.Runs, len(r.Failures), seeds, found)
}

// The result must not depend on whether each run is a shard of its own.
func TestInconclusiveRuns(t *testing.T) {
	for _, c := range []struct {
		runs      string
		keepGoing bool
		want      string
	}{
		{"pif", false, "2 runs, 0 failed, inconclusive [2], seed 2."},
		{"pif", true, "3 runs, 1 failed, inconclusive [2], seed 2."},
		{"fip", true, "3 runs, 1 failed, inconclusive [2], seed 2."},
		{"ipp", true, "3 runs, 0 failed, inconclusive [1], seed 1."},
		{"iii", true, "3 runs, 0 failed, inconclusive [1 2 3], seed 1."},
		{"ppp", true, "3 runs, 0 failed, inconclusive [], "},
	} {
		bubble(t, fmt.Sprint(c.runs, c.keepGoing), func(t *testing.T) {
			e, config, o := setup("echo", "correct")
			e.Open, o.Runs, o.KeepGoing = byRun(c.runs), len(c.runs), c.keepGoing
			if got := describe(must(e.Random(t.Context(), config, o))); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
			merged, shard := &Result{}, o
			shard.Runs = 1
			for !merged.Merge(must(e.Random(t.Context(), config, shard)), o) {
				config.Seed++
			}
			if got := describe(merged); got != c.want {
				t.Errorf("merged: got %q, want %q", got, c.want)
			}
		})
	}
}

// Earlier releases ended a shard at its first inconclusive run, so its other runs are missing.
func TestMergeOfAbandonedShard(t *testing.T) {
	r := &Result{}
	if !r.Merge(&Result{Runs: 1, RunGap: "stuck"}, Options{Runs: 4, KeepGoing: true}) || r.Gap != "stuck" {
		t.Errorf("%+v", r)
	}
}

// Overlapping faults excuse a run without a successful operation, but not most runs of a campaign.
func TestMostRunsMustExerciseEachFunction(t *testing.T) {
	for runs, passes := range map[string]bool{"pii": false, "pip": true, "pi": true} {
		whole, merged, o := &Result{}, &Result{}, Options{Runs: len(runs)}
		for seed, run := range runs {
			tr := &live.Trace{Config: live.Config{Seed: uint64(seed)}}
			tr.Stats.Succeeded = map[string]bool{"read": true, "add": run == 'p'}
			whole.Add(tr)
			merged.Merge(ResultOf(tr), o)
		}
		whole.finish(o)
		named := strings.Contains(whole.Gap, "seed 2: no add operation succeeded")
		if (whole.Gap == "") != passes || named == passes || merged.Gap != whole.Gap {
			t.Errorf("%s: got %q, and %q from shards", runs, whole.Gap, merged.Gap)
		}
	}
}
