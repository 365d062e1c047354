package wasm_test

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/live/search"
	"molly/internal/code/live/wasm"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
)

func compile(t testing.TB) (*wasm.Program, live.Config) {
	tier.Second(t, "builds a WebAssembly module")
	file := filepath.Join(t.TempDir(), "node.wasm")
	build := exec.Command("go", "build", "-buildvcs=false", "-o", file, "molly/internal/dev/livenodes/node")
	build.Env = append(os.Environ(), "GOOS=wasip1", "GOARCH=wasm", "CGO_ENABLED=0")
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	p, err := wasm.Compile(t.Context(), file, "")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.Close)
	c := live.Defaults()
	c.Workload, c.Command = "broadcast", []string{file, "broadcast", "correct"}
	return p, c
}

func TestPrograms(t *testing.T) {
	p, c := compile(t)
	c.Nodes = 2
	program := func(workload, variant string) live.Config {
		c.Workload, c.Command = workload, []string{c.Command[0], workload, variant}
		return c
	}
	plan := live.Plan{TimeLimit: 3 * time.Second, Rate: 4, Faults: live.Faults, Interval: 200 * time.Millisecond}

	t.Run("one seed gives one trace", func(t *testing.T) {
		var first []byte
		var work uint64
		c := program("g-set", "correct") // its messages depend on map order
		for i := range volume.Of(3, 100) {
			tr, err := live.Run(t.Context(), p.Open, c, plan.Inputs(c), nil)
			if err != nil || tr.Stats.Messages == 0 {
				t.Fatal(tr, err)
			}
			if text, _ := tr.Encode(); i == 0 {
				first, work = text, tr.Stats.Work
			} else if !bytes.Equal(text, first) {
				t.Fatalf("run %d differs", i)
			}
			if work == 0 || tr.Stats.Work != work {
				t.Fatalf("run %d: work %d, want the same positive work as the first run, %d", i, tr.Stats.Work, work)
			}
		}
	})
	t.Run("minimal", func(t *testing.T) {
		plan.Faults = []string{live.Partition}
		e := search.Engine{Open: p.Open, Replays: 1}
		r, err := e.Random(t.Context(), program("broadcast", "wrong"), search.Options{Plan: plan, Runs: 5})
		if err != nil || len(r.Failures) == 0 {
			t.Fatal(r, err)
		}
		f, err := e.Minimize(t.Context(), r.Failures[0])
		if err != nil || len(f.Inputs) != 2 || f.Minimality != search.Minimal {
			t.Error(f.Inputs, f.Minimality, err)
		}
	})
	t.Run("adapter", func(t *testing.T) { testAdapter(t, p, program) })
	t.Run("exit", func(t *testing.T) {
		c.Command = c.Command[:1]
		if _, err := live.Run(t.Context(), p.Open, c, nil, nil); err == nil || !strings.Contains(err.Error(), "usage: node") {
			t.Error(err)
		}
	})
	t.Run("busy loop", func(t *testing.T) {
		p.Fuel = 1e7
		_, err := live.Run(t.Context(), p.Open, program("echo", "spin"), nil, nil)
		if err == nil || !strings.Contains(err.Error(), "without blocking") ||
			!strings.Contains(err.Error(), "\n  in main.main") {
			t.Error(err)
		}
	})
}
