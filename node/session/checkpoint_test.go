package session_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"molly/node"
	"molly/node/predicate"
	"molly/node/session"
	"molly/node/trace"
)

// counter is an invariant checker that counts the events of all executions.
type counter struct{ events *int }

func (c counter) Clone() node.Oracle { return c }

func (c counter) Check(*node.World, *node.Event) *node.Violation {
	*c.events++
	return nil
}

// observed returns the state of a world, its verdict and its trace.
func observed(w *node.World) string {
	coverage := node.NewCoverage()
	coverage.Add(w, 0)
	text := fmt.Sprintln(digest(w), w.Violation(), w.Err(), w.Now(), coverage.Conditions, coverage.Gaps())
	for _, it := range w.Pending() {
		text += fmt.Sprintln(w.Why(it))
	}
	for _, e := range w.Events() {
		text += fmt.Sprintln(e.ID, e.Index, e.At, trace.Words(w.System.Nodes, e))
	}
	return text
}

func TestCheckpointsAgreeWithReplay(t *testing.T) {
	s := program(t, "delivery/ack", 40)
	if err := predicate.NeverAll(s, []string{`a.time > b.time and some log("c", _) and a.time > 15`}); err != nil {
		t.Fatal(err)
	}
	events := 0
	s.AddOracle(func() node.Oracle { return counter{&events} })
	x, r := begin(t, s), rand.New(rand.NewPCG(1, 2))
	for range 40 {
		for range r.IntN(80) {
			fault := []node.Kind{node.Crash, node.Restart, node.Restart, node.Cut, node.Heal}[r.IntN(5)]
			if r.IntN(6) == 0 {
				_, _ = x.Do(node.Action{Kind: fault, Node: r.IntN(3), To: r.IntN(3), Timed: true}) // it need not be enabled
			}
			random(t, x, r)
		}
		to, before := x.States[r.IntN(len(x.States))], events
		if err := x.Travel(to); err != nil || x.Current != to || x.Differs != nil {
			t.Fatalf("travel to state %d: error %v, difference %v", to.Number, err, x.Differs)
		}
		if repeated := events - before; repeated >= 32 {
			t.Errorf("travel to depth %d repeated %d steps", to.Depth, repeated)
		}
		fresh := session.NewEmpty(s)
		for _, state := range to.Path() {
			if _, err := fresh.Do(state.Action); err != nil || state.Parent.Next != state {
				t.Fatalf("state %d is not on the current path: %v", state.Number, err)
			}
		}
		if got, want := observed(x.World), observed(fresh.World); got != want {
			t.Fatalf("state %d:\n%s\nA replay gives:\n%s", to.Number, got, want)
		}
		fresh.Close()
	}
}
