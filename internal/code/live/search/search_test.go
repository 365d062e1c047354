package search

import (
	"bytes"
	"context"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/live/workload"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/internal/output/liveview"
	"molly/node/trace"
	"molly/viz"
	"molly/viz/lamport"
	"molly/viz/lineage"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func bubble(t *testing.T, name string, f func(*testing.T)) {
	t.Run(name, func(t *testing.T) { synctest.Test(t, f) })
}

func setup(name, variant string, faults ...string) (*Engine, live.Config, Options) {
	c := live.Defaults()
	c.Workload, c.Command, c.Nodes, c.Latency = name, []string{variant}, 3, 2*time.Millisecond
	return &Engine{Open: openGoroutines, Replays: 3}, c,
		Options{Runs: 50, Plan: live.Plan{TimeLimit: 2 * time.Second, Rate: 20, Faults: faults}}
}

func firstFailure(t *testing.T, e *Engine, c live.Config, o Options) *live.Trace {
	t.Helper()
	r := must(e.Random(t.Context(), c, o))
	if len(r.Failures) == 0 {
		t.Fatalf("no failure in %d runs; %s", r.Runs, r.Gap)
	}
	return r.Failures[0]
}

func TestWorkloads(t *testing.T) {
	tier.Slow(t, "runs many campaigns")
	for _, name := range workload.Names() {
		if name == "openflow" {
			continue // tested with its backend
		}
		bubble(t, name+"/correct", func(t *testing.T) {
			e, c, o := setup(name, "correct", live.Faults...)
			if slices.Contains([]string{"broadcast", "g-set", "pn-counter"}, name) { // state is in memory
				o.Plan.Faults = slices.DeleteFunc(slices.Clone(live.Faults), func(f string) bool { return f == live.Kill })
			}
			o.Runs = volume.Of(4, 20)
			r := must(e.Random(t.Context(), c, o))
			if len(r.Failures) > 0 {
				t.Fatal(liveview.Text(r.Failures[0]))
			}
			if r.Gap != "" || r.Runs != o.Runs || r.Stats.OK < 20*o.Runs {
				t.Errorf("%d runs, %d operations: %s", r.Runs, r.Stats.OK, r.Gap)
			}
		})
		bubble(t, name+"/wrong", func(t *testing.T) {
			e, c, o := setup(name, "wrong", live.Partition)
			f := must(e.Minimize(t.Context(), firstFailure(t, e, c, o)))
			t.Log(f.Violation.Kind, f.Original, "→", len(f.Inputs), "in", f.Runs, "runs", f.Rates)
			if f.Minimality != OneMinimal || len(f.Inputs) > 6 {
				t.Errorf("%s: %q", f.Minimality, liveview.Inputs(f.Trace))
			}
			checkViews(t, f.Trace)
		})
	}
}

func checkViews(t *testing.T, original *live.Trace) {
	text := must(original.Encode())
	tr := must(live.Decode(text))
	if !bytes.Equal(must(tr.Encode()), text) {
		t.Error("the trace changes when it is saved and read")
	}
	system, recorded, err := liveview.Playback(tr)
	if err != nil {
		t.Fatal(err)
	}
	if v := must(trace.Replay(system, recorded)).Violation(); v == nil || v.Fingerprint != tr.Violation.Kind {
		t.Errorf("the playback ends with %v", v)
	}
	d := liveview.Diagram(tr, true)
	for _, m := range d.Messages {
		if m.Sent < d.First || m.Arrives <= m.Sent || m.Arrives > d.Last {
			t.Errorf("misplaced message %+v", m)
		}
	}
	lamport.Draw(d, lamport.Options{})
}

func TestFaultsAreMinimizedAndGrouped(t *testing.T) {
	for _, fault := range []string{live.Partition, live.Cut, live.Loss, live.Kill} {
		bubble(t, fault, func(t *testing.T) {
			e, c, o := setup("broadcast", "wrong", fault)
			f := must(e.Minimize(t.Context(), firstFailure(t, e, c, o)))
			got := Signature(f.Trace)
			if len(f.Inputs) != 2 || !strings.Contains(got, fault) ||
				(fault != live.Kill && !strings.Contains(got, " broadcast@1")) {
				t.Errorf("got %q", got)
			}
			checkViews(t, f.Trace)
			messages := strings.Join(liveview.Messages(f.Trace), "\n")
			if value := string(live.ByID(f.Inputs)[f.Violation.Inputs[0]].Op.Value); !strings.Contains(messages, value) {
				t.Errorf("no message has the lost value %s:\n%s", value, messages)
			}
		})
	}
}

// A replay without latency only fails if it enforces the recorded order of deliveries.
func TestOrderedReplay(t *testing.T) {
	for name, variant := range map[string]string{"broadcast": "race", "kafka": "wrong"} {
		bubble(t, name, func(t *testing.T) {
			e, c, o := setup(name, variant)
			c.LatencyDist, c.LogEvents, c.Unmask = "exponential", []string{`"in_reply_to":\d+`}, []string{"key"}
			tr := firstFailure(t, e, c, o)
			tr.Config.Latency = 0
			want := []live.Rate{{Mode: live.Ordered, Reproduced: 3, Replays: 3}, {Mode: live.WallClock, Replays: 3}}
			if m := must(e.Measure(t.Context(), tr)); !slices.Equal(m.Rates, want) || m.Same.Stats.Absent > 0 {
				t.Fatalf("got %v", m.Rates)
			}
			e.Modes = []live.Mode{live.Ordered} // an excerpt would race without any order
			if f := must(e.Minimize(t.Context(), tr)); len(f.Inputs) > 4 || !slices.Equal(f.Rates, want[:1]) {
				t.Errorf("got %q, %v", liveview.Inputs(f.Trace), f.Rates)
			}
		})
	}
}

// Without the partitions there are no retransmissions, and PEEK stops waiting for them.
func TestPeek(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e, c, _ := setup("broadcast", "correct")
		inputs := []live.Input{
			{ID: 3, Fault: live.Partition, Until: time.Second, From: []int{0}, To: []int{1, 2}},
			{ID: 1, At: time.Millisecond, Op: &workload.Op{F: "broadcast", Value: []byte("7000010")}},
			{ID: 2, At: 2 * time.Second, Op: &workload.Op{F: "read"}},
		}
		script := must(live.Run(t.Context(), e.Open, c, inputs, nil)).Script(inputs[1:])
		peeked, runs, err := live.Peek(t.Context(), e.Open, c, inputs[1:], script)
		absent := func(s live.Script) int { return must(live.Run(t.Context(), e.Open, c, inputs[1:], s)).Stats.Absent }
		if before, after := absent(script), absent(peeked); err != nil || runs != 2 || before == 0 || after != 0 {
			t.Errorf("%d absent events before and %d after %d runs: %v", before, after, runs, err)
		}
	})
}

func TestFlakyFailures(t *testing.T) {
	for period, want := range map[int]Minimality{2: OneMinimal, 1000: NotReplayable} {
		bubble(t, string(want), func(t *testing.T) {
			e, c, o := setup("echo", "wrong")
			tr, runs := firstFailure(t, e, c, o), 0
			e.Open = func(ctx context.Context, c live.Config) (live.Backend, error) {
				runs++
				if runs%period != 0 {
					c.Command = []string{"correct"}
				}
				return openGoroutines(ctx, c)
			}
			f := must(e.Minimize(t.Context(), tr))
			if f.Minimality != want || (len(f.Inputs) == 1) != (want == OneMinimal) || f.Rates[0].Reproduced == e.Replays {
				t.Errorf("got %s, %d inputs, %v", f.Minimality, len(f.Inputs), f.Rates)
			}
		})
	}
}

func TestLineage(t *testing.T) {
	for _, c := range []struct {
		workload, variant string
		crash             bool
		faults            int // of the counterexample
	}{
		{"broadcast", "wrong", false, 1},
		{"broadcast", "correct", false, 0},
		{"broadcast", "origin", false, 0},
		{"broadcast", "origin", true, 2},
		{"g-set", "correct", true, 0},
		{"pn-counter", "correct", false, 0},
	} {
		bubble(t, c.workload+" "+c.variant, func(t *testing.T) {
			e, config, o := setup(c.workload, c.variant)
			o.Crash, o.Runs = c.crash, 200
			r := must(e.Lineage(t.Context(), config, o))
			t.Log(r.Runs, "runs")
			if r.Exhausted != (c.faults == 0) || len(r.Failures) != min(c.faults, 1) || r.Runs < 2 ||
				(r.Notes != nil) != (c.workload == "pn-counter") {
				t.Fatalf("exhausted %v, %d failures, notes %q, gap %q", r.Exhausted, len(r.Failures), r.Notes, r.Gap)
			}
			for _, tr := range r.Failures {
				g := must(liveview.Lineage(tr))
				if tr.Stats.Faults != c.faults || !slices.ContainsFunc(g.Nodes, func(n viz.GraphNode) bool { return n.Cut }) {
					t.Errorf("got %q with the lineage %+v", liveview.Inputs(tr), g)
				}
				lineage.Draw(g, lineage.Options{})
			}
		})
	}
}
