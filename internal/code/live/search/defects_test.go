package search

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/live/workload"
	"molly/internal/dev/livenodes"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/internal/output/liveview"
)

// outcome is "pass", "inconclusive" or the kind of violation.
func outcome(t *testing.T, e *Engine, c live.Config, o Options) string {
	e.Replays = 0
	switch r := must(e.Random(t.Context(), c, o)); {
	case len(r.Failures) > 0:
		if tr := r.Failures[0]; len(liveview.Witnesses(tr)) == 0 {
			t.Errorf("%s has no witness", tr.Violation.Text)
		}
		return r.Failures[0].Violation.Kind
	case r.Gap != "":
		return "inconclusive"
	}
	return "pass"
}

// Wrong results must be violations. Missing ones must be inconclusive.
func TestDefects(t *testing.T) {
	tier.Slow(t, "runs many campaigns")
	for _, name := range workload.Names() {
		if name == workload.OpenFlow {
			continue
		}
		for _, defect := range append(livenodes.Defects(name), "") {
			bubble(t, name+"/"+defect, func(t *testing.T) {
				e, c, o := setup(name, "log:"+defect)
				c.Nodes = 2
				o.Runs = 2
				o.Plan.Rate = 12
				if defect == "forgets-at-restart" || defect == "" {
					o.Plan.Faults = []string{live.Kill}
				}
				legal := defect == "" || livenodes.Legal(name, defect) != ""
				stalls := strings.HasPrefix(defect, "refuses") || strings.HasPrefix(defect, "ignores")
				if !legal && !stalls {
					o.Runs = 3
				}
				for range volume.Of(1, 5) {
					got := outcome(t, e, c, o)
					if (got == "pass") != legal || (got == "inconclusive") != (stalls && !legal) {
						t.Errorf("seed %d: %s", c.Seed, got)
					}
					c.Seed += 10
				}
			})
		}
	}
}

func TestCheckersWithZeros(t *testing.T) {
	for _, name := range []string{"broadcast", "g-set", "lin-kv", "kafka", "txn-rw-register", "txn-list-append"} {
		for _, defect := range []string{"", "drops-all"} {
			bubble(t, name+"/"+defect, func(t *testing.T) {
				e, c, o := setup(name, "log:"+defect)
				c.Nodes, o.Runs, o.Plan.Zeros = 2, 1, true
				if got := outcome(t, e, c, o); (got == "pass") != (defect == "") || got == "inconclusive" {
					t.Error(got)
				}
			})
		}
	}
}

func TestLineageHasNoZeroDelta(t *testing.T) {
	_, c, _ := setup("g-counter", "correct")
	for c.Seed = range 20 {
		for _, in := range lineageInputs(c, time.Second) {
			if string(in.Op.Value) == "0" {
				t.Errorf("seed %d: %v", c.Seed, in.Op)
			}
		}
	}
}

func TestWeakIsolationStillNeedsDurability(t *testing.T) {
	for _, name := range []string{"txn-rw-register", "txn-list-append"} {
		bubble(t, name, func(t *testing.T) {
			e, c, o := setup(name, "log:drops-all")
			c.Consistency, o.Runs = "read-committed", 1
			if got := outcome(t, e, c, o); got != "lost-write" {
				t.Error(got)
			}
		})
	}
	bubble(t, "diverged replicas", func(t *testing.T) {
		e, c, o := setup("txn-rw-register", "log:never-replicates")
		c.Consistency, o.Runs = "read-committed", 1
		if r := must(e.Random(t.Context(), c, o)); len(r.Notes) != 1 || !strings.Contains(r.Notes[0], "disagree") {
			t.Errorf("%+v", r)
		}
	})
}

func TestLostCommit(t *testing.T) {
	for _, maelstrom := range []bool{false, true} {
		bubble(t, fmt.Sprint("maelstrom ", maelstrom), func(t *testing.T) {
			e, c, o := setup("kafka", "log:discards-commit_offsets")
			c.Maelstrom, c.Clients, o.Runs, e.Replays = maelstrom, 3, 1, 0
			r := must(e.Random(t.Context(), c, o))
			warned := strings.Contains(strings.Join(r.Notes, ""), "no node lists it")
			failed := len(r.Failures) == 1 && r.Failures[0].Violation.Kind == "lost-commit"
			if r.Gap != "" || warned != maelstrom || failed == maelstrom {
				t.Errorf("%+v", r)
			}
		})
	}
}

// Messages are still in flight when a delay ends, which must not shorten the time to converge.
func TestSettleBeginsAfterDelayedMessages(t *testing.T) {
	bubble(t, "broadcast", func(t *testing.T) {
		e, c, o := setup("broadcast", "wrong", live.Delay) // it only lacks retries
		c.Settle, c.Topology, o.Runs = 20*time.Millisecond, "total", 5
		o.Plan.TimeLimit, o.Plan.Rate = 100*time.Millisecond, 200
		if got := outcome(t, e, c, o); got != "pass" {
			t.Error(got)
		}
	})
}

func TestLateViolationIsMinimized(t *testing.T) {
	bubble(t, "counter", func(t *testing.T) {
		e, c, o := setup("g-counter", "log:repeats-later")
		o.Runs, o.Plan.Rate = 2, 4
		tr := firstFailure(t, e, c, o)
		if !tr.Violation.Late || tr.Config.Seed != 2 {
			t.Errorf("seed %d: %+v", tr.Config.Seed, tr.Violation)
		}
		if f := must(e.Minimize(t.Context(), tr)); len(f.Inputs) != 1 || f.Rates[0].Reproduced != e.Replays {
			t.Error(liveview.Inputs(f.Trace), f.Rates)
		}
	})
}

func TestRepeatedReadsDoNotHideStaleness(t *testing.T) {
	bubble(t, "counter", func(t *testing.T) {
		e, c, o := setup("g-counter", "stale")
		o.Runs, o.Partial = 3, true
		if got := outcome(t, e, c, o); got != "wrong-count" {
			t.Error(got)
		}
	})
}

// On a line of three nodes, a value needs two hops to reach the far end.
func TestStableLatency(t *testing.T) {
	bubble(t, "line", func(t *testing.T) {
		e, c, o := setup("broadcast", "correct")
		c.Topology, c.Latency, o.Runs, o.Plan.Rate = "line", 100*time.Millisecond, 1, 100
		var longest time.Duration
		for _, d := range must(e.Random(t.Context(), c, o)).Stats.Stable {
			longest = max(longest, d)
		}
		if longest < 170*time.Millisecond || longest > 201*time.Millisecond {
			t.Error(longest)
		}
	})
}

func TestLongRunEndsEarly(t *testing.T) {
	bubble(t, "echo", func(t *testing.T) {
		e, c, o := setup("echo", "wrong")
		e.Replays, o.Plan.Rate = 0, 2000
		if tr := firstFailure(t, e, c, o); tr.Stats.OK > 1100 {
			t.Error(tr.Stats.OK)
		}
	})
}

func TestTimeoutKeepsViolation(t *testing.T) {
	bubble(t, "echo", func(t *testing.T) {
		e, c, o := setup("echo", "wrong")
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if r, _ := e.Random(ctx, c, o); len(r.Failures) != 1 || r.Stats.OK > 30 {
			t.Errorf("%+v", r)
		}
	})
}

// A program that reads the seed stands for one whose schedule an unrelated edit has changed.
func TestRetestTriesOtherSeeds(t *testing.T) {
	bubble(t, "broadcast", func(t *testing.T) {
		e, c, o := setup("broadcast", "wrong", live.Partition)
		tr := must(e.Minimize(t.Context(), firstFailure(t, e, c, o))).Trace
		for _, failing := range []uint64{tr.Config.Seed + 2, 0} {
			e.Open = func(ctx context.Context, c live.Config) (live.Backend, error) {
				if c.Seed != failing {
					c.Command = []string{"log:"}
				}
				return openGoroutines(ctx, c)
			}
			m := must(e.Retest(t.Context(), tr))
			if !m.Diverged || (m.Same != nil) != (failing != 0) || m.Seeds < 2 {
				t.Errorf("%+v", m)
			}
		}
	})
}

// A value needs 800 ms for the line of nodes, and reaches another node every 200 ms.
func TestSettleExtendsWhileNodesCatchUp(t *testing.T) {
	for latency, want := range map[time.Duration]string{200 * time.Millisecond: "pass", time.Second: "lost-value"} {
		bubble(t, want, func(t *testing.T) {
			e, c, _ := setup("broadcast", "correct")
			c.Nodes, c.Topology, c.Latency, c.Settle = 5, "line", latency, 600*time.Millisecond
			inputs := []live.Input{{ID: 1, Op: &workload.Op{F: "broadcast", Value: []byte("7000010")}}}
			if v := must(live.Run(t.Context(), e.Open, c, inputs, nil)).Violation; (v == nil) != (want == "pass") {
				t.Error(v)
			}
		})
	}
}

func TestSkippedOperationsAreReported(t *testing.T) {
	for varied, want := range map[bool]string{false: "skipped 3", true: "skipped "} {
		bubble(t, fmt.Sprint("varied ", varied), func(t *testing.T) {
			e, c, o := setup("lin-kv", "correct")
			c.Latency, c.Clients, o.Runs, o.Plan.Varied = time.Second, 1, 1, varied
			if r := must(e.Random(t.Context(), c, o)); !strings.Contains(strings.Join(r.Notes, ""), want) {
				t.Errorf("%+v", r)
			}
		})
	}
}

// slowFollower loses the reads at n1 after the workload has ended, except the first.
type slowFollower struct {
	live.Backend
	requests int
}

func (s *slowFollower) Send(node int, line []byte) error {
	if node == 1 && s.Now() > 3*time.Second && strings.Contains(string(line), `"src":"c`) &&
		strings.Contains(string(line), `"type":"read"`) {
		s.requests++
		if s.requests > 1 {
			return nil
		}
	}
	return s.Backend.Send(node, line)
}

func TestOtherNodesStandInForASlowOne(t *testing.T) {
	for requests, want := range []string{"pass", live.NoProgress} {
		bubble(t, want, func(t *testing.T) {
			e, c, o := setup("lin-kv", "correct")
			e.Open = func(ctx context.Context, c live.Config) (live.Backend, error) {
				return &slowFollower{must(openGoroutines(ctx, c)), requests}, nil
			}
			o.Runs = 1
			if outcome(t, e, c, o) != want {
				t.Fail()
			}
		})
	}
}

func TestStillConvergingIsNoViolation(t *testing.T) {
	bubble(t, "line", func(t *testing.T) {
		e, c, _ := setup("broadcast", "correct")
		c.Nodes, c.Topology, c.Latency, c.Settle = 20, "line", 40*time.Millisecond, 100*time.Millisecond
		inputs := []live.Input{{ID: 1, Op: &workload.Op{F: "broadcast", Value: []byte("7000010")}}}
		if tr := must(live.Run(t.Context(), e.Open, c, inputs, nil)); !strings.Contains(tr.Gap, "still converging") {
			t.Error(tr.Violation, tr.Gap)
		}
	})
}
