package steps

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"molly/explore/fuzz"
	"molly/node"
	"molly/node/sample/raft"
	"molly/node/trace"
	"molly/viz/lamport"
)

// BenchmarkDraw lays out long traces. Time and memory should grow linearly with the event count.
func BenchmarkDraw(b *testing.B) {
	for _, c := range []struct {
		name string
		plan fuzz.Plan
	}{
		{"reliable", fuzz.Plan{Timer: 0.05}},
		{"faults", fuzz.Plan{Timer: 0.05, Drop: 0.05, Crash: 0.05, Restart: 0.5, Cut: 0.05, Heal: 0.5}},
	} {
		for _, events := range []int{10_000, 100_000} {
			b.Run(fmt.Sprint(c.name, "/", events), func(b *testing.B) {
				w, err := node.Begin(raft.System(raft.Options{Nodes: 3}))
				if err != nil {
					b.Fatal(err)
				}
				c.plan.Events = events
				c.plan.Run(w, rand.New(rand.NewPCG(1, 1)))
				recorded := trace.Of(w, trace.Header{})
				if len(recorded.Records) < events {
					b.Fatalf("the run ended after %d events", len(recorded.Records))
				}
				b.ReportAllocs()
				for b.Loop() {
					lamport.Draw(Trace(recorded, Options{Timers: true}), lamport.Options{})
				}
			})
		}
	}
}
