package main

import (
	"path/filepath"
	"strings"
	"testing"

	"molly/internal/dev/wasmtest"
)

// A trace header has only the flags of its kind of target, and no command may add those of a spec.
func TestCommandsOpenTracesOfWebAssembly(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	wasmtest.Write(t, "node.wasm", nil,
		wasmtest.Receive, wasmtest.Print(`{"src":"n0","dest":"c0","body":{"type":"init_ok"}}`),
		wasmtest.Receive) // the node exits after its first request
	checkExit(t, exitCounterexample, strings.Fields("fuzz node.wasm --workload lin-kv --nodes 1 --runs 1 --save found")...)
	traces, _ := filepath.Glob("found/*.trace") // the pattern is valid
	if len(traces) == 0 {
		t.Fatal("molly fuzz saved no trace")
	}
	for _, c := range []struct {
		command, output string
		code            int
	}{
		{"replay TRACE", "as recorded", exitCounterexample},
		{"minimize TRACE -o short.trace", "short.trace", exitOK},
		{"minimize TRACE node.wasm -o other.trace", "other.trace", exitOK},
		{"debug --open TRACE --port -1", "--port -1: listen", exitUsage}, // it opens the trace before it listens
		{"test found", "violated", exitCounterexample},
		{"trace TRACE --check", "as recorded", exitOK},
	} {
		args := strings.Fields(strings.Replace(c.command, "TRACE", traces[0], 1))
		out := checkExit(t, c.code, args...)
		if !strings.Contains(out, c.output) || strings.Contains(out, "edition") {
			t.Errorf("molly %s printed\n%s\nwant %q, and nothing about editions", c.command, out, c.output)
		}
	}
}
