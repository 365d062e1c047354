package search

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/live/workload"
	"molly/internal/output/liveview"
)

// adds returns increments at n0 by different clients, 1 ms apart.
func adds(n int) (inputs []live.Input) {
	for i := range n {
		inputs = append(inputs, live.Input{
			ID: i + 1, At: time.Duration(i) * time.Millisecond, Client: i,
			Op: &workload.Op{F: "add", Value: fmt.Append(nil, i+1)},
		})
	}
	return inputs
}

func TestRaceIsReducedInLessTimeThanOneReplay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e, c, o := setup("kafka", "wrong")
		o.Plan.TimeLimit, o.Plan.Rate = 10*time.Minute, 0.1
		found := firstFailure(t, e, c, o)
		began := time.Now() // virtual
		f := must(e.Minimize(t.Context(), found))
		if took := time.Since(began); took > found.Stats.Duration || f.Minimality != OneMinimal {
			t.Errorf("%s after %v: %q", f.Minimality, took, liveview.Inputs(f.Trace))
		}
	})
}

func TestReusedOffsetExplainsNonmonotonicSend(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e, c, _ := setup("kafka", "wrong")
		// n1 reads the empty log, and overwrites it after three sends at n0.
		inputs := []live.Input{{ID: 9, At: time.Millisecond, Fault: live.Pause, Node: 1, Until: 4 * time.Second}}
		for i, at := range []time.Duration{0, 1, 2, 3, 5} {
			send := &workload.Op{F: "send", Key: []byte(`"1"`), Value: fmt.Append(nil, workload.Value(i+1))}
			inputs = append(inputs, live.Input{ID: i + 1, At: at * time.Second, Op: send})
		}
		inputs[1].Node, inputs[1].Client = 1, 1
		tr := must(live.Run(t.Context(), e.Open, c, inputs, nil))
		stored := &live.Trace{Violation: &live.Violation{Kind: "nonmonotonic-send"}}
		if !reproduces(stored, tr) || tr.Violation.Kind != "inconsistent-offset" {
			t.Errorf("got %+v", tr.Violation)
		}
	})
}

func TestDivergedReplay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e, c, o := setup("echo", "correct")
		c.Clients, c.RequestTimeout, c.Settle = 1000, time.Hour, time.Second
		recorded := must(live.Run(t.Context(), e.Open, c, o.Plan.Inputs(c), nil))
		lastInput := func(tr *live.Trace) time.Duration { return tr.ActualInputs()[len(tr.Inputs)-1].At }

		silent := c
		silent.Command = []string{"log:ignores-echo"}
		inputs := recorded.Inputs
		diverged := must(live.Run(t.Context(), e.Open, silent, inputs, recorded.Script(inputs)))
		budget := 10*c.Epsilon + o.Plan.TimeLimit
		if stretch := diverged.Stretch(); stretch < time.Second || stretch > budget {
			t.Errorf("%d absent replies have cost %v", diverged.Stats.Absent, stretch)
		}

		early := inputs[:5]
		again := must(live.Run(t.Context(), e.Open, c, early, diverged.UnstretchedScript(early)))
		if delay := lastInput(again) - early[4].At; delay.Abs() > time.Millisecond {
			t.Errorf("the replay of the replay is late by %v", delay)
		}
	})
}

func TestUnrelatedScriptIsAbandoned(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e, c, o := setup("pn-counter", "log:")
		o.Plan.TimeLimit, o.Plan.Rate = time.Minute, 1
		inputs := o.Plan.Inputs(c)
		script := must(live.Run(t.Context(), e.Open, c, inputs, nil)).Script(inputs)
		c.Command = []string{"correct"} // calls no service
		replay := must(live.Run(t.Context(), e.Open, c, inputs, script))
		last := len(inputs) - 1
		for i, in := range replay.ActualInputs()[last/2:] {
			if delay := in.At - inputs[last/2+i].At; delay > c.Epsilon/4 {
				t.Errorf("input %d is late by %v", in.ID, delay)
			}
		}
	})
}

// luckyRuns makes the program of an echo failure correct, except in the runs that fails selects.
func luckyRuns(e *Engine, fails func(run int) bool) {
	runs := 0
	e.Open = func(ctx context.Context, c live.Config) (live.Backend, error) {
		runs++
		if !fails(runs) {
			c.Command = []string{"correct"}
		}
		return openGoroutines(ctx, c)
	}
}

// However long the luck lasts, the result is never a reduced trace that does not fail.
func TestLuckyReductionsAreDiscarded(t *testing.T) {
	for lucky := 1; lucky <= 4; lucky++ {
		bubble(t, fmt.Sprint(lucky), func(t *testing.T) {
			e, c, o := setup("echo", "wrong")
			found, adopted := firstFailure(t, e, c, o), false
			luckyRuns(e, func(run int) bool { return run <= lucky })
			// The cut after the last witness needs no run, and so no luck.
			e.Reduced = func(f *Failure) { adopted = adopted || len(f.Inputs) < len(found.Leading()) }
			f := must(e.Minimize(t.Context(), found))
			if len(f.Inputs) != f.Original || f.Minimality != NotReplayable || adopted != (lucky > 1) {
				t.Errorf("%s, %d inputs, %v; adopted: %v", f.Minimality, len(f.Inputs), f.Rates, adopted)
			}
		})
	}
}

func TestMessagesShowTheRace(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e, c, _ := setup("g-counter", "wrong")
		inputs := adds(6)
		for i := range inputs { // only the last two overlap
			inputs[i].At += time.Duration(min(i, 4)) * time.Second
		}
		lines := liveview.Messages(must(live.Run(t.Context(), e.Open, c, inputs, nil)))
		lines = slices.DeleteFunc(lines, func(line string) bool { return !strings.HasPrefix(line, "4.0") })
		race := strings.Join(lines, "\n")
		if strings.Count(race, `"read"`) != 2 || strings.Count(race, `"write"`) != 2 {
			t.Error(race)
		}
	})
}

func TestMessagesLabelStaleAnswers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e, c, _ := setup("g-counter", "stale")
		saved := must(must(live.Run(t.Context(), e.Open, c, adds(1), nil)).Encode())
		text := strings.Join(liveview.Messages(must(live.Decode(saved))), "\n")
		if strings.Count(text, "stale on purpose") != 1 || !strings.Contains(text, `"cas"`) {
			t.Error(text)
		}
	})
}

func TestMessagesOmitUnrelatedReads(t *testing.T) {
	tr := &live.Trace{Config: live.Config{Workload: "g-counter"}, Inputs: adds(2)}
	for i, node := range []string{"n0", "n1"} {
		tr.Events = append(tr.Events, live.Event{Kind: live.Invoke, Node: node, Input: i + 1, Text: "add 1"})
		for _, call := range []string{"read a", "read b", "read c", "read sum", "write sum"} {
			f, key, _ := strings.Cut(call, " ")
			body, at := fmt.Appendf(nil, `{"type":%q,"key":%q}`, f, key), len(tr.Events)
			tr.Events = append(tr.Events,
				live.Event{Kind: live.Send, Node: node, To: "seq-kv", Text: f, Body: body},
				live.Event{Kind: live.Deliver, Node: "seq-kv", Ref: at},
				live.Event{Kind: live.Send, Node: "seq-kv", To: node},
				live.Event{Kind: live.Deliver, Node: node, Ref: at + 2})
		}
	}
	text := strings.Join(liveview.Messages(tr), "\n")
	if strings.Count(text, `"sum"`) != 4 || strings.Count(text, `"key"`) != 4 {
		t.Error(text)
	}
}

func TestCompactKeepsOrder(t *testing.T) {
	op := &workload.Op{F: "read"}
	got := compact([]live.Input{
		{At: 100, Fault: live.Pause, Until: 500}, {At: 900, Fault: live.Crash},
		{At: 300, Op: op}, {At: 302, Op: op},
	}, 0, 10)
	var times []time.Duration
	for _, in := range got {
		times = append(times, in.At, in.Until)
	}
	if want := []time.Duration{0, 22, 10, 0, 12, 0, 32, 0}; !slices.Equal(times, want) {
		t.Errorf("got %v, want %v", times, want)
	}
}

// metered is a backend whose nodes read their input at a fixed rate.
type metered struct {
	live.Backend
	bytesPerSecond int64
}

func (m metered) Consumed(int) int64 { return 1 + m.bytesPerSecond*int64(m.Now()/time.Second) }

func TestReadingNodeIsNotStuck(t *testing.T) {
	for want, rate := range map[string]int64{"is stuck": 0, "is overloaded": 1} {
		bubble(t, want, func(t *testing.T) {
			_, c, _ := setup("g-counter", "log:ignores-read")
			open := func(ctx context.Context, c live.Config) (live.Backend, error) {
				return metered{must(openGoroutines(ctx, c)), rate}, nil
			}
			if gap := must(live.Run(t.Context(), open, c, adds(1), nil)).Gap; !strings.Contains(gap, want) {
				t.Error(gap)
			}
		})
	}
}
