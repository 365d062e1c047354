package dedalus_test

import (
	"testing"

	"molly"
	"molly/explore/fuzz"
	"molly/internal/code/dedalus"
	"molly/internal/dev/volume"
	"molly/node"
	"molly/node/nodetest"
)

// Random executions with every kind of fault replay exactly.
func TestReplays(t *testing.T) {
	runs := volume.Tiered(6, 25, 25)
	for _, name := range []string{"delivery/ack", "commit/3pc", "agreement/paxos", "delivery/counter"} {
		s := system(t, name, node.Any)
		nodetest.Replays(t, s, fuzz.Faults(150), runs)
	}
	nodetest.Replays(t, system(t, "commit/2pc", node.FIFO), fuzz.Faults(150), runs)
}

func system(t testing.TB, name string, order node.Order) *node.System {
	t.Helper()
	p, err := molly.Load(t.Context(), name)
	if err != nil {
		t.Fatal(err)
	}
	q, err := p.Question(molly.Options{})
	if err != nil {
		t.Fatal(err)
	}
	s, err := dedalus.System(name, q.Datalog(), q.Nodes, dedalus.Options{Until: q.Spec.EOT, Order: order})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// BenchmarkEvents measures alternating deliveries and ticks, including invariant checks.
func BenchmarkEvents(b *testing.B) {
	for _, name := range []string{"delivery/ack", "agreement/paxos"} {
		b.Run(name, func(b *testing.B) {
			s := system(b, name, node.Any)
			var w *node.World
			var enabled []*node.Item
			for b.Loop() {
				if w != nil {
					enabled = w.Enabled(enabled[:0])
				}
				if len(enabled) == 0 {
					w, _ = node.Begin(s)
					enabled = w.Enabled(enabled[:0])
				}
				it := enabled[len(enabled)/2]
				kind := node.Deliver
				if it.Timer {
					kind = node.Fire
				}
				if _, err := w.Do(node.Action{Kind: kind, Item: it.ID}); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
