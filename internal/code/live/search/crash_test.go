package search

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"molly/internal/dev/tier"

	"molly/internal/code/live"
	"molly/internal/code/live/check"
	"molly/internal/code/live/workload"
)

// A crashing backend exits at a number of requests.
type crashing struct {
	*goroutines
	left   int
	status string
}

func (c *crashing) Send(node int, line []byte) error {
	c.left--
	if c.left != 0 {
		return c.goroutines.Send(node, line)
	}
	c.outputs <- live.Output{Node: node, Kind: live.Exited, Data: []byte(c.status)}
	return nil
}

// crashes returns an engine whose node exits at its 20th request in every nth run, and the first such run.
func crashes(t *testing.T, nth int, status string) (*Engine, *live.Trace) {
	e, c, o := setup("echo", "correct")
	c.Nodes, o.Plan.Rate = 1, 50
	runs := 0
	e.Open = func(ctx context.Context, c live.Config) (live.Backend, error) {
		nodes, spared := must(openGoroutines(ctx, c)), runs%nth != 0
		runs++
		if spared {
			return nodes, nil
		}
		return &crashing{nodes.(*goroutines), 1 + 20, status}, nil
	}
	return e, firstFailure(t, e, c, o)
}

func TestInputsAfterACrashAreDroppedWithoutAReplay(t *testing.T) {
	bubble(t, "echo", func(t *testing.T) {
		e, found := crashes(t, 1, "exit status 1")
		e.Open = func(context.Context, live.Config) (live.Backend, error) { return nil, errors.New("no replay") }
		f, _ := e.Minimize(t.Context(), found)
		if saved := must(live.Decode(must(f.Encode()))); len(saved.Inputs) != 20 || len(found.Inputs) <= 20 {
			t.Errorf("%d of %d inputs remain", len(saved.Inputs), len(found.Inputs))
		}
	})
}

func TestOrderIsLearnedOnlyIfItCanHelp(t *testing.T) {
	tier.Slow(t, "takes seconds")
	for name, test := range map[string]struct {
		status  string
		examine func(*Engine, context.Context, *live.Trace) (*Failure, error)
		learns  bool
	}{
		"flaky exit":           {"exit status 1", (*Engine).Minimize, true},
		"without minimization": {"exit status 1", (*Engine).Assess, false},
		"possible data race":   {"signal: segmentation fault", (*Engine).Minimize, false},
	} {
		bubble(t, name, func(t *testing.T) {
			e, found := crashes(t, 2, test.status)
			learns := false
			e.Progress = func(text string) { learns = learns || strings.Contains(text, "order of handlers") }
			must(test.examine(e, t.Context(), found))
			if learns != test.learns {
				t.Errorf("learns the order: %v", learns)
			}
		})
	}
}

// slowChecker takes an hour for a history with final reads.
type slowChecker struct{ live.Backend }

func (slowChecker) Customize(w *workload.Workload) (*workload.Workload, error) {
	slow := *w
	slow.Check = func(h workload.History) (*check.Anomaly, error) {
		if h.Final != nil {
			time.Sleep(time.Hour)
		}
		return nil, nil
	}
	return &slow, nil
}

func TestTimeoutDoesNotWaitForTheChecker(t *testing.T) {
	bubble(t, "echo", func(t *testing.T) {
		_, c, o := setup("echo", "correct")
		open := func(ctx context.Context, c live.Config) (live.Backend, error) {
			return slowChecker{must(openGoroutines(ctx, c))}, nil
		}
		ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
		defer cancel()
		began := time.Now() // in virtual time
		_, err := live.Run(ctx, open, c, o.Plan.Inputs(c), nil)
		if !errors.Is(err, context.DeadlineExceeded) || time.Since(began) > 4*time.Second {
			t.Errorf("%v after %v", err, time.Since(began))
		}
		time.Sleep(time.Hour) // the checker must end within the bubble
	})
}

func TestPossibleDataRaceIsReducedToABurst(t *testing.T) {
	bubble(t, "echo", func(t *testing.T) {
		const status = "signal: segmentation fault"
		e, found := crashes(t, 1, status)
		e.Open = func(ctx context.Context, c live.Config) (live.Backend, error) {
			return &crashing{must(openGoroutines(ctx, c)).(*goroutines), 1 + 4, status}, nil
		}
		if f := must(e.Minimize(t.Context(), found)); len(f.Inputs) > 4 || duration(f.Inputs) != 0 {
			t.Errorf("%d inputs within %v", len(f.Inputs), duration(f.Inputs))
		}
	})
}
