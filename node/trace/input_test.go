package trace_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"molly/history"
	"molly/node"
	"molly/node/trace"
)

func TestTruncation(t *testing.T) {
	saved := &trace.Trace{
		Format: trace.Format, Nodes: []string{"a"},
		Records: []trace.Record{{Do: node.Start, Node: "a"}, {N: 1, Do: node.Crash, Node: "a"}},
	}
	var file bytes.Buffer
	if err := saved.Write(&file); err != nil {
		t.Fatal(err)
	}
	text := strings.TrimSpace(file.String())
	for n := range len(text) + 1 {
		if _, err := trace.Read(strings.NewReader(text[:n])); (err == nil) != (n == len(text)) {
			t.Errorf("%d of %d bytes: error %v", n, len(text), err)
		}
	}
}

func TestMigration(t *testing.T) {
	old, err := trace.Read(strings.NewReader(
		`{"format":"molly-trace","version":1,"options":["--process","a=node it's"],"nodes":["a"]}
		{"n":0,"do":"start","node":"a","broken":"it has ended"}`))
	if err != nil {
		t.Fatal(err)
	}
	if want := []string{"--process", `a=node it\'s`, "--allow-exit"}; !slices.Equal(old.Options, want) {
		t.Errorf("got %q, want %q", old.Options, want)
	}
}

// A diagram must not show a stale read as concurrent with the write that preceded it.
func TestRanksKeepTheOrderOfOperations(t *testing.T) {
	ops := []history.Event{{Type: history.Invoke}}
	clients := &trace.Trace{
		Nodes:   []string{"a", "b"},
		Records: []trace.Record{{Do: node.Start, Node: "a", Ops: ops}, {Do: node.Start, Node: "b", Ops: ops}},
	}
	if got := fmt.Sprint(clients.Ranks()); got != "[1 2]" {
		t.Errorf("got %s", got)
	}
}
