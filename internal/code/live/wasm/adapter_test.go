package wasm_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"molly/internal/code/live"
	"molly/internal/code/live/adapter"
	"molly/internal/code/live/wasm"
	"molly/internal/code/live/workload"
	"molly/internal/dev/livenodes"
	"molly/internal/dev/volume"
	"molly/node"
	"molly/node/trace"
)

// testAdapter is here, and not in package adapter, to share the compiled module.
func testAdapter(t *testing.T, p *wasm.Program, program func(workload, variant string) live.Config) {
	fuzz := func(c live.Config, runs int) string {
		system, coverage := adapter.System(t.Context(), p, c), node.NewCoverage()
		plan, _ := adapter.Plan(c)
		if c.Command[2] == "log:forgets-at-restart" {
			if !adapter.UsesServices(system, plan) {
				t.Error("the default plan would have no crashes")
			}
			plan.Crash, plan.Restart, plan.Drop = 0.2, 1, 0
		}
		for seed := range uint64(runs) {
			w, err := node.Begin(system)
			if err != nil {
				t.Fatal(err)
			}
			plan.Run(w, rand.New(rand.NewPCG(seed, 0)))
			w.Close()
			if w.Err() != nil {
				t.Fatal(w.Err())
			}
			coverage.Add(w, 0)
			if w.Violation() != nil {
				again, err := trace.Replay(system, trace.Of(w, trace.Header{}))
				if err != nil {
					t.Fatal(err)
				}
				again.Close()
				return w.Violation().Fingerprint
			}
		}
		if gaps := coverage.Gaps(); len(gaps) > 0 {
			return fmt.Sprint("gaps ", gaps)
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
	var cells [][2]string
	for _, name := range workload.Names() {
		for _, defect := range append(livenodes.Defects(name), "") {
			if name != workload.OpenFlow {
				cells = append(cells, [2]string{name, defect})
			}
		}
	}
	for _, cell := range volume.Every(13, cells) {
		legal, runs := cell[1] == "" || livenodes.Legal(cell[0], cell[1]) != "", 40
		if legal || strings.HasPrefix(cell[1], "ignores") {
			runs = volume.Of(2, 6)
		}
		if got := fuzz(program(cell[0], "log:"+cell[1]), runs); (got == "") != legal {
			t.Errorf("%s with the defect %q: got %q", cell[0], cell[1], got)
		}
	}
	for name, want := range map[string]string{"broadcast": "lost-value", "kafka": "inconsistent-offset"} {
		if got := fuzz(program(name, "wrong"), 100); got != want {
			t.Errorf("%s: got %q, want %s", name, got, want)
		}
	}
}
