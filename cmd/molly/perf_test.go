package main

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"molly/internal/dev/tier"
)

// diagnose expects molly perf to report a slow run, and its traces to replay.
func diagnose(t *testing.T, flags string, want ...string) {
	t.Helper()
	dir := t.TempDir()
	var out bytes.Buffer
	args := append(words("perf --train 0 "+flags), "--report", dir, "--draw", filepath.Join(dir, "plot.tex"))
	if code := run(args, nil, &out, &out); code != 1 {
		t.Fatalf("exit code %d: %s", code, &out)
	}
	page, err := os.ReadFile(filepath.Join(dir, "index.html"))
	if err != nil {
		t.Fatal(err)
	}
	for _, text := range want {
		if !strings.Contains(out.String(), text) || !bytes.Contains(page, []byte(text)) {
			t.Errorf("the output or the page lacks %q:\n%s", text, &out)
		}
	}
	for _, name := range []string{"times.svg", "nodes.svg", "correlation1.svg", "cause1.svg", "plot.tex"} {
		if _, err := os.Stat(filepath.Join(dir, name)); err != nil {
			t.Error(err)
		}
	}
	for _, name := range []string{"slow.trace", "good.trace", "minimized.trace"} {
		if run([]string{"trace", "--check", "--exec", filepath.Join(dir, name)}, nil, &out, &out) != 0 {
			t.Errorf("%s: %s", name, &out)
		}
	}
}

func TestPerfDedalus(t *testing.T) {
	diagnose(t, "../../node/sample/randtree/randtree.ded --stagger 100ms --effort 3000 "+
		"--until 'all.holds.joined.length > 0'", "b waited for timer tick")
}

func TestPerfPython(t *testing.T) {
	tier.Slow(t, "starts many processes")
	const file = "examples/nodes/retry.py"
	_, rest, _ := strings.Cut(readPage(t, "docs/searching.md"), "```python\n")
	if excerpt, _, ok := strings.Cut(rest, "```"); !ok || !strings.Contains(readPage(t, file), excerpt) {
		t.Errorf("docs/searching.md does not quote %s", file)
	}
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip(err)
	}
	python := "'python3 ../../" + file + "'"
	diagnose(t, "--until all.ready --answer 1m --process server="+python+" --process client="+python,
		"client waited for timer retry", "server: register from client", "server: timer loaded")
}
