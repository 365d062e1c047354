package search

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"molly/internal/code/live"
)

// racing handles the lines that arrive within a millisecond in reverse, until it is serialized.
type racing struct {
	live.Backend
	serial  bool
	due     time.Duration
	waiting []live.Output
}

func (r *racing) Serialize(time.Duration) { r.serial = true }

func (r *racing) Send(node int, line []byte) error {
	if r.serial {
		return r.Backend.Send(node, line)
	}
	if r.waiting == nil {
		r.due = r.Now() + time.Millisecond
	}
	r.waiting = append(r.waiting, live.Output{Node: node, Data: line})
	return nil
}

func (r *racing) Next(deadline time.Duration) (live.Output, bool) {
	if r.waiting != nil && r.Now() < r.due {
		return r.Backend.Next(min(deadline, r.due))
	}
	for _, line := range slices.Backward(r.waiting) {
		r.Backend.Send(line.Node, line.Data)
	}
	r.waiting = nil
	return r.Backend.Next(deadline)
}

func TestHandlerOrderIsLearned(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e, c, o := setup("broadcast", "race")
		c.Latency, c.Settle = 0, 100*time.Millisecond
		e.Open = func(ctx context.Context, c live.Config) (live.Backend, error) {
			return &racing{Backend: must(openGoroutines(ctx, c))}, nil
		}
		learned := 0
		for ; c.Seed <= 10; c.Seed++ {
			found := must(live.Run(t.Context(), e.Open, c, o.Plan.Inputs(c), nil))
			repeats := func(tr *live.Trace) bool {
				v := must(live.Run(t.Context(), e.Open, c, tr.Inputs, tr.Script(tr.Inputs))).Violation
				return v != nil && v.Summary() == found.Violation.Summary()
			}
			if found.Violation == nil || repeats(found) {
				continue
			}
			learned++
			ordered := e.newReducer(t.Context(), Unminimized(found), found).learnOrder()
			if ordered == nil || !repeats(ordered) {
				t.Errorf("seed %d: no order reproduces %q", c.Seed, found.Violation.Summary())
			}
		}
		if learned < 3 {
			t.Errorf("only %d failures depend on the order of handlers", learned)
		}
	})
}
