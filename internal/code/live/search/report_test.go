package search

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"molly/internal/code/live"
	"molly/internal/output/liveview"
)

// refuser answers the requests of the clients to some nodes with an error.
type refuser struct {
	*goroutines
	refuses func(node int, wasPaused bool) bool
	paused  bool
}

func (r *refuser) Pause(node int, paused bool) error {
	r.paused = true
	return r.goroutines.Pause(node, paused)
}

func (r *refuser) Send(node int, line []byte) error {
	e := must(live.ParseEnvelope(line))
	head := live.ParseHead(e.Body)
	if e.Src[0] != 'c' || head.Type == "init" || !r.refuses(node, r.paused) {
		return r.goroutines.Send(node, line)
	}
	body := fmt.Appendf(nil, `{"type":"error","code":11,"in_reply_to":%s}`, head.ID)
	r.outputs <- live.Output{Node: node, Data: live.Envelope{Src: e.Dest, Dest: e.Src, Body: body}.Line()}
	return nil
}

func TestNodeThatStopsServing(t *testing.T) {
	for name, c := range map[string]struct {
		refuses func(node int, wasPaused bool) bool
		want    string
	}{
		"wedged":                {func(n int, paused bool) bool { return n == 1 && paused }, "no-progress: n1 completed no final read"},
		"witness":               {func(n int, _ bool) bool { return n == 2 }, "n2 refused every final read"},
		"witness that is first": {func(n int, _ bool) bool { return n == 0 }, "every final read: it answered read with"},
		"two witnesses":         {func(n int, _ bool) bool { return n != 1 }, "n0, n2 refused every final read: n2 answered"},
		"witness and wedged":    {func(n int, paused bool) bool { return n == 0 || (n == 1 && paused) }, "down from 2 to 1"},
		"wedged and witness":    {func(n int, paused bool) bool { return n == 2 || (n == 1 && paused) }, "n1 answered read with"},
		"leader that is moved":  {func(n int, paused bool) bool { return (n != 0 && !paused) || (n != 1 && paused) }, "(seed 1)"},
	} {
		bubble(t, name, func(t *testing.T) {
			e, config, o := setup("lin-kv", "correct", live.Pause)
			config.Simulate, o.Runs, o.Plan.Rate, e.Replays = true, 1, 10, 0
			e.Open = func(ctx context.Context, config live.Config) (live.Backend, error) {
				return &refuser{goroutines: must(openGoroutines(ctx, config)).(*goroutines), refuses: c.refuses}, nil
			}
			r := must(e.Random(t.Context(), config, o))
			got := strings.Join(r.Notes, "\n")
			for _, f := range r.Failures {
				got += f.Violation.Kind + ": " + f.Violation.Text
			}
			if !strings.Contains(got, c.want) || r.Gap != "" || (r.Failures != nil) != strings.Contains(name, "wedged") {
				t.Errorf("got %q and the gap %q", got, r.Gap)
			}
		})
	}
}

// Only one node serves at a time, although two do so during the run without faults.
func TestLeaderThatMovesWithoutFaults(t *testing.T) {
	bubble(t, "lin-kv", func(t *testing.T) {
		e, config, o := setup("lin-kv", "correct", live.Pause)
		config.Simulate, o.Runs, o.Plan.Rate, e.Replays = true, 1, 10, 0
		e.Open = func(ctx context.Context, config live.Config) (live.Backend, error) {
			nodes := must(openGoroutines(ctx, config)).(*goroutines)
			follows := func(node int, _ bool) bool {
				if nodes.Now() < config.Settle/2 {
					return node != 0
				}
				return node != 1
			}
			return &refuser{goroutines: nodes, refuses: follows}, nil
		}
		r := must(e.Random(t.Context(), config, o))
		for _, f := range r.Failures {
			t.Error(f.Violation.Text)
		}
		if r.Gap != "" {
			t.Error(r.Gap)
		}
	})
}

func TestOneApplicableFaultIsEnough(t *testing.T) {
	bubble(t, "echo", func(t *testing.T) {
		e, c, o := setup("echo", "correct", live.Loss, live.Kill)
		c.Nodes, o.Runs, o.FaultsRequested = 1, 1, true
		r := must(e.Random(t.Context(), c, o))
		if r.Gap != "" || r.Failures != nil || !slices.Equal(r.Notes, []string{"warning: loss needs at least 2 nodes"}) {
			t.Errorf("%+v", r)
		}
	})
}

func TestPassNeedsEveryRequestedFault(t *testing.T) {
	bubble(t, "echo", func(t *testing.T) {
		e, c, o := setup("echo", "correct", live.Faults...)
		o.FaultsRequested, o.RunsForFaults = true, o.Plan.RunsForFaults(c)
		o.Runs = o.RunsForFaults - 1
		advice := fmt.Sprintf("use --runs %d ", o.RunsForFaults)
		if r := must(e.Random(t.Context(), c, o)); !strings.Contains(r.Gap, advice) {
			t.Errorf("a short campaign has the gap %q", r.Gap)
		}
		o.Runs++
		if r := must(e.Random(t.Context(), c, o)); r.Gap != "" || len(r.Stats.Applied) != len(live.Faults) {
			t.Errorf("the advised campaign applies %v, with the gap %q", r.Stats.Applied, r.Gap)
		}
	})
}

// exitsAfterKill has a node exit 1.5 s into a run with a kill and many requests.
type exitsAfterKill struct {
	live.Backend
	killed   bool
	requests int
}

func (b *exitsAfterKill) Send(node int, line []byte) error {
	b.requests++
	return b.Backend.Send(node, line)
}

func (b *exitsAfterKill) Kill(node int) {
	b.killed = true
	b.Backend.Kill(node)
}

func (b *exitsAfterKill) Next(deadline time.Duration) (live.Output, bool) {
	if b.killed && b.requests > 20 && b.Now() > 1500*time.Millisecond {
		return live.Output{Kind: live.Exited, Data: []byte("exit status 1")}, true
	}
	return b.Backend.Next(deadline)
}

func TestLongFailure(t *testing.T) {
	bubble(t, "echo", func(t *testing.T) {
		e, c, o := setup("echo", "correct", live.Kill)
		o.Plan.Interval, e.Modes = 200*time.Millisecond, []live.Mode{live.Exact}
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		runs := 0
		e.Open = func(ctx context.Context, c live.Config) (live.Backend, error) {
			runs++
			return &exitsAfterKill{Backend: must(openGoroutines(ctx, c))}, nil
		}
		tr := firstFailure(t, e, c, o)
		excerpt := liveview.Excerpt(tr)
		text := strings.Join(excerpt, "\n")
		if strings.Count(text, "kill n") != tr.Stats.Faults || strings.Count(text, "echo") > 10 ||
			!strings.HasPrefix(excerpt[len(excerpt)-2], "1.4") || !strings.HasSuffix(text, "did not occur") {
			t.Errorf("the excerpt lacks one of %d faults or the last input:\n%s", tr.Stats.Faults, text)
		}

		e.Progress = func(string) {
			if runs >= 12 {
				cancel()
			}
		}
		runs = 0
		f, err := e.Minimize(ctx, tr)
		if faults := slices.DeleteFunc(slices.Clone(f.Inputs), isOperation); len(faults) != 1 {
			t.Errorf("after %d runs (%v): %q", runs, err, liveview.Inputs(f.Trace))
		}
	})
}

// Candidates settle for a shorter time, which must not show in the result.
func TestMinimizedTraceSettlesFully(t *testing.T) {
	bubble(t, "broadcast", func(t *testing.T) {
		e, c, o := setup("broadcast", "wrong", live.Partition)
		found := firstFailure(t, e, c, o)
		f := must(e.Minimize(t.Context(), found))
		if f.Minimality != OneMinimal || f.Config.Settle != c.Settle || f.Rates == nil {
			t.Fatalf("%s, settle %v, rates %v", f.Minimality, f.Config.Settle, f.Rates)
		}
		if end := f.Events[len(f.Events)-1].At; end < c.Settle {
			t.Errorf("the trace ends at %v, but should settle for %v", end, c.Settle)
		}
	})
}
