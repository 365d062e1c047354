//go:build unix

package livecmd

import (
	"os"
	"syscall"
	"testing"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/live/search"
	"molly/internal/code/live/stdio"
)

func broadcast(variant string, nodes int) live.Config {
	c := live.Defaults()
	c.Workload, c.Nodes, c.Clients = "broadcast", nodes, 2*nodes
	c.Command = []string{os.Args[0], "node", "broadcast", variant}
	return c
}

// measureRun reports the resources of this process, without those of the nodes.
func measureRun(b *testing.B, c live.Config, inputs []live.Input) {
	var before, after syscall.Rusage
	syscall.Getrusage(syscall.RUSAGE_SELF, &before)
	messages := 0
	for b.Loop() {
		t, err := live.Run(b.Context(), stdio.Open, c, inputs, nil)
		if err != nil {
			b.Fatal(err)
		} else if t.Violation != nil {
			b.Fatalf("after %d messages: %s", t.Stats.Messages, t.Violation.Text)
		}
		messages += t.Stats.Messages
	}
	syscall.Getrusage(syscall.RUSAGE_SELF, &after)
	cpu := time.Duration(after.Utime.Nano() + after.Stime.Nano() - before.Utime.Nano() - before.Stime.Nano())
	b.ReportMetric(float64(messages)/cpu.Seconds(), "messages/CPU-s")
	b.ReportMetric(float64(after.Maxrss), "maxrss") // KiB on Linux, bytes on macOS
}

func BenchmarkLargeCluster(b *testing.B) {
	c := broadcast("correct", 25)
	c.Latency, c.Settle = 100*time.Millisecond, time.Minute
	measureRun(b, c, live.Plan{TimeLimit: 20 * time.Second, Rate: 100}.Inputs(c))
}

// BenchmarkRouter circulates 200 messages through cat until the message limit.
func BenchmarkRouter(b *testing.B) {
	const message = `{"src":"n0","dest":"n0","body":{"type":"broadcast","message":7000010,"msg_id":1}}`
	c := broadcast("", 1)
	c.MaxMessages, c.InitTimeout = 300_000, time.Hour
	c.Command = []string{"sh", "-c", `read init; yes "$0" | head -n 200; exec cat`, message}
	measureRun(b, c, nil)
}

// BenchmarkRaceReplay measures how often ten failures of a race reproduce. With concurrent handlers,
// some of the races are inside a node.
func BenchmarkRaceReplay(b *testing.B) {
	c := broadcast("race", 3)
	b.Run("concurrent", func(b *testing.B) { replayRaces(b, c) })
	c.Command = []string{os.Args[0], "sequential"}
	b.Run("sequential", func(b *testing.B) { replayRaces(b, c) })
}

func replayRaces(b *testing.B, c live.Config) {
	e := search.Engine{Open: stdio.Open}
	c.Settle = 200 * time.Millisecond
	o := search.Options{Runs: 1, Plan: live.Plan{TimeLimit: 400 * time.Millisecond, Rate: 100}}
	reproduced := map[live.Mode]int{}
	for failures := 0; failures < 10*b.N; c.Seed++ {
		r, err := e.Random(b.Context(), c, o)
		if err != nil {
			b.Fatal(err)
		}
		for _, t := range r.Failures {
			failures++
			for _, mode := range []live.Mode{live.Ordered, live.WallClock} {
				var script live.Script
				if mode == live.Ordered {
					script = t.Script(t.Inputs)
				}
				for range 10 {
					replay, err := live.Run(b.Context(), e.Open, t.Config, t.Inputs, script)
					if err != nil {
						b.Fatal(err)
					}
					// The same value must be missing from the same nodes.
					if replay.Violation != nil && replay.Violation.Summary() == t.Violation.Summary() {
						reproduced[mode]++
					}
				}
			}
		}
	}
	for mode, n := range reproduced {
		b.ReportMetric(float64(n)/float64(b.N), "%-"+string(mode))
	}
}
