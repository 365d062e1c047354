package crosscheck

import (
	"testing"

	"molly"
	"molly/internal/dev/bundled"
	"molly/internal/dev/volume"
	"molly/node"
	"molly/node/trace"
)

// Each protocol's counterexample converts to a trace of asynchronous nodes that also violates the
// invariant.
func TestCounterexamplesAsTraces(t *testing.T) {
	opened := 0
	for _, p := range volume.Sample(2, volume.Every(3, bundled.Bounded())) {
		program, err := molly.Load(t.Context(), p.Name)
		if err != nil {
			t.Fatal(err)
		}
		q, err := program.Question(molly.Options{})
		if err != nil {
			t.Fatal(err)
		}
		v, err := q.Verify(t.Context(), molly.Search{})
		if err != nil {
			t.Fatal(err)
		}
		if len(v.Findings) == 0 {
			continue
		}
		tr, err := q.Trace(t.Context(), v.Findings[0].Scenario)
		if err != nil && q.Datalog().HasUnsynced() {
			continue // asynchronous nodes refuse `synced by`
		}
		if err != nil {
			t.Fatalf("%s: %v", p.Name, err)
		}
		s, err := q.System(node.Any)
		if err != nil {
			t.Fatal(err)
		}
		w, err := trace.Replay(s, tr)
		if err != nil {
			t.Fatalf("%s: %v", p.Name, err)
		}
		if q.Datalog().Linearizables != nil {
			continue // asynchronous nodes do not check it
		}
		if w.Violation() == nil {
			t.Errorf("%s: the trace violates nothing", p.Name)
		}
		opened++
	}
	if least := volume.Tiered(1, 3, 8); opened < least {
		t.Errorf("replayed %d counterexamples as traces, want at least %d", opened, least)
	}
}
