package search

import (
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"molly/internal/code/live"
	"molly/internal/output/liveview"
)

// earlyViolation returns a long run whose violation is early.
func earlyViolation(t *testing.T) (*Engine, *live.Trace) {
	e, c, o := setup("lin-kv", "log:discards-write")
	o.Plan.Rate = 50
	tr := firstFailure(t, e, c, o)
	if n := len(tr.Leading()); n < 2 || n > len(tr.Inputs)/2 {
		t.Fatalf("%d of %d inputs precede the last witness", n, len(tr.Inputs))
	}
	return e, tr
}

func TestMinimizationFirstCutsAfterTheLastWitness(t *testing.T) {
	bubble(t, "lin-kv", func(t *testing.T) {
		e, tr := earlyViolation(t)
		e.Modes = []live.Mode{live.Ordered} // without excerpts
		var sizes []int
		e.Reduced = func(f *Failure) { sizes = append(sizes, len(f.Inputs)) }
		f := must(e.Minimize(t.Context(), tr))
		if len(sizes) == 0 || sizes[0] != len(tr.Leading()) || sizes[len(sizes)-1] != len(f.Inputs) {
			t.Errorf("sizes %v, want %d first and %d last", sizes, len(tr.Leading()), len(f.Inputs))
		}
	})
}

func TestExcerptLeadsToTheWitnesses(t *testing.T) {
	bubble(t, "lin-kv", func(t *testing.T) {
		_, tr := earlyViolation(t)
		listed := slices.DeleteFunc(liveview.Excerpt(tr), func(line string) bool { return strings.HasPrefix(line, "…") })
		witnesses := liveview.Witnesses(tr)
		for i, line := range witnesses { // an excerpt has only the time of the invocation
			witnesses[i] = regexp.MustCompile(` to \S+`).ReplaceAllString(line, "")
		}
		if listed[len(listed)-1] != witnesses[len(witnesses)-1] || !slices.Contains(listed, witnesses[0]) {
			t.Errorf("excerpt %q, witnesses %q", listed, witnesses)
		}
	})
}

// mute is a backend whose nodes never get a message.
type mute struct{ live.Backend }

func (mute) Send(int, []byte) error { return nil }

func TestSlowStartsAreRetried(t *testing.T) {
	for name, period := range map[string]int{"sometimes": 2, "always": 1} {
		bubble(t, name, func(t *testing.T) {
			e, c, o := setup("echo", "wrong")
			tr, starts := firstFailure(t, e, c, o), 0
			e.Open = func(ctx context.Context, c live.Config) (live.Backend, error) {
				starts++
				if starts%period == 0 {
					return mute{must(openGoroutines(ctx, c))}, nil
				}
				return openGoroutines(ctx, c)
			}
			f, err := e.Minimize(t.Context(), tr)
			if period == 1 && !errors.As(err, new(*live.NodeError)) {
				t.Errorf("got %v", err)
			}
			if period > 1 && (err != nil || len(f.Inputs) != 1 || f.Rates[0].Reproduced != e.Replays) {
				t.Errorf("got %d inputs, %v, %v", len(f.Inputs), f.Rates, err)
			}
		})
	}
}

// Whichever replay fails, the result is the smallest trace so far.
func TestErrorsLoseNoProgress(t *testing.T) {
	for name, unconfirmed := range map[string]bool{"echo": false, "broadcast": true} {
		bubble(t, name, func(t *testing.T) {
			e, c, o := setup(name, "wrong", live.Partition)
			o.Plan.TimeLimit = time.Second / 2
			found, broken := firstFailure(t, e, c, o), errors.New("broken")
			for limit, reduced := 0, false; ; limit += 3 {
				tr, runs, smallest := *found, 0, len(found.Inputs)
				e.Open = func(ctx context.Context, c live.Config) (live.Backend, error) {
					runs++
					if runs > limit {
						return nil, broken
					}
					return openGoroutines(ctx, c)
				}
				e.Reduced = func(f *Failure) { smallest = len(f.Inputs) }
				f, err := e.Minimize(t.Context(), &tr)
				if err == nil {
					if !reduced || f.Unconfirmed {
						t.Errorf("an error after progress: %v; unconfirmed: %v", reduced, f.Unconfirmed)
					}
					return
				}
				reduced = smallest < len(found.Inputs)
				if len(f.Inputs) != smallest || f.Config.Settle != c.Settle || f.Unconfirmed != (reduced && unconfirmed) {
					t.Fatalf("after %d runs: %d inputs, want %d; %+v", limit, len(f.Inputs), smallest, f)
				}
			}
		})
	}
}

// A counter's messages do not show their operations, so a replay waits for those of removed ones.
func TestAbsentEventsCostLittleTime(t *testing.T) {
	bubble(t, "g-counter", func(t *testing.T) {
		e, c, o := setup("g-counter", "correct")
		o.Plan.Rate = 100
		tr := must(live.Run(t.Context(), e.Open, c, o.Plan.Inputs(c), nil))
		c.Command = []string{"log:never-replicates"}
		s := must(live.Run(t.Context(), e.Open, c, tr.Inputs, tr.Script(tr.Inputs))).Stats
		if full := time.Duration(s.Absent) * c.Epsilon; s.Absent < 200 || s.Duration > full/3 {
			t.Errorf("%d absent events in %v", s.Absent, s.Duration)
		}
	})
}
