package search

import (
	"bytes"
	"context"
	"slices"
	"testing"
	"time"

	"molly/internal/code/live"
	"molly/internal/output/liveview"
)

// A deafening backend loses all input of some nodes, from the first write that each gets.
type deafening struct {
	live.Backend
	nodes    []int
	runnable bool // the deaf nodes use a processor
	reading  bool // they work through a backlog
	deaf     map[int]bool
}

func (d deafening) Send(node int, line []byte) error {
	if slices.Contains(d.nodes, node) && bytes.Contains(line, []byte(`"type":"write"`)) {
		d.deaf[node] = true
	}
	if d.deaf[node] {
		return nil
	}
	return d.Backend.Send(node, line)
}

func (d deafening) Runnable(node int) bool { return d.runnable && d.deaf[node] }

func (d deafening) Consumed(int) int64 {
	if d.reading {
		return int64(d.Now() / time.Second)
	}
	return 0
}

// open makes the first runs deafening, and the others correct.
func (d deafening) open(runs int) live.Opener {
	return func(ctx context.Context, c live.Config) (live.Backend, error) {
		d := d
		d.Backend, d.deaf = must(openGoroutines(ctx, c)), map[int]bool{}
		if runs == 0 {
			return d.Backend, nil
		}
		runs--
		return d, nil
	}
}

const always = 1000

func TestOnlyARecurringStallIsAViolation(t *testing.T) {
	for name, test := range map[string]struct {
		deafening
		runs int
		want string
	}{
		"one node":      {deafening{nodes: []int{1}}, always, live.NoProgress},
		"once":          {deafening{nodes: []int{1}}, 1, "inconclusive"},
		"in one replay": {deafening{nodes: []int{1}}, 3, "inconclusive"},
		"all nodes":     {deafening{nodes: []int{0, 1, 2}}, always, "inconclusive"},
		"runnable":      {deafening{nodes: []int{1}, runnable: true}, always, "inconclusive"},
		"reading":       {deafening{nodes: []int{1}, reading: true}, always, "inconclusive"},
	} {
		bubble(t, name, func(t *testing.T) {
			e, c, o := setup("lin-kv", "correct")
			e.Open, o.Runs = test.open(test.runs), 1
			if got := outcome(t, e, c, o); got != test.want {
				t.Errorf("got %s, want %s", got, test.want)
			}
		})
	}
}

func TestStallIsMinimizedAndReplayed(t *testing.T) {
	bubble(t, "lin-kv", func(t *testing.T) {
		e, c, o := setup("lin-kv", "correct")
		e.Open = deafening{nodes: []int{1}}.open(always)
		f := must(e.Minimize(t.Context(), firstFailure(t, e, c, o)))
		if f.Minimality != OneMinimal || len(f.Inputs) != 1 || f.Inputs[0].Op.F != "write" {
			t.Errorf("%s: %q", f.Minimality, liveview.Inputs(f.Trace))
		}
		checkViews(t, f.Trace)

		saved := must(live.Decode(must(f.Encode())))
		if m := must(e.Retest(t.Context(), saved)); m.Same == nil {
			t.Errorf("the saved stall is not reproduced: %+v", m)
		}
		saved.Violation, saved.Gap, saved.Config.Stalls = nil, "as an earlier release saves it", false
		if m := must(e.Retest(t.Context(), saved)); m.Other == nil || m.Other.Violation.Kind != live.NoProgress {
			t.Errorf("the inconclusive trace shows no stall: %+v", m)
		}
		if confirmed := must(e.ConfirmStall(t.Context(), saved)); confirmed.Violation == nil {
			t.Error("the inconclusive trace cannot be minimized")
		}
	})
}
