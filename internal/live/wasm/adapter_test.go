package wasm_test

import (
	"math/rand/v2"
	"testing"

	"molly/internal/dev/volume"
	"molly/internal/live"
	"molly/internal/live/adapter"
	"molly/internal/live/wasm"
	"molly/internal/live/workload"
	"molly/node"
	"molly/node/trace"
)

// testAdapter is here, and not in package adapter, to share the compiled module.
func testAdapter(t *testing.T, p *wasm.Program, program func(workload, variant string) live.Config) {
	fuzz := func(c live.Config, runs int) string {
		system, coverage := adapter.System(t.Context(), p, c), node.NewCoverage()
		plan, _ := adapter.Plan(c)
		for seed := range uint64(runs) {
			w, err := node.Begin(system)
			if err != nil {
				t.Fatal(err)
			}
			if plan.Run(w, rand.New(rand.NewPCG(seed, 0))); w.Violation() == nil && w.HasLiveness() {
				w.Do(node.Action{Kind: node.Stabilize})
			}
			if w.Close(); w.Err() != nil {
				t.Fatal(w.Err())
			}
			if coverage.Add(w, 0); w.Violation() != nil {
				again, err := trace.Replay(system, trace.Of(w, trace.Header{}))
				if err != nil {
					t.Fatal(err)
				}
				again.Close()
				return w.Violation().Fingerprint
			}
		}
		if gaps := coverage.Gaps(); len(gaps) > 0 {
			t.Errorf("%s: %q", c.Workload, gaps)
		}
		return ""
	}
	for _, name := range workload.Names() {
		if name == workload.OpenFlow {
			continue
		}
		if got := fuzz(program(name, "correct"), volume.Of(1, 20)); got != "" {
			t.Errorf("the correct %s program fails with %s", name, got)
		}
	}
	for name, want := range map[string]string{"broadcast": "lost-value", "kafka": "inconsistent-offset"} {
		if got := fuzz(program(name, "wrong"), 100); got != want {
			t.Errorf("%s: got %q, want %s", name, got, want)
		}
	}
}
