package main

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"molly/internal/dev/flaws"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/protocols"
)

func checkExit(t *testing.T, want int, args ...string) string {
	t.Helper()
	var out bytes.Buffer
	if code := run(args, nil, &out, &out); code != want {
		t.Errorf("molly %s: exit code %d, want %d\n%s", strings.Join(args, " "), code, want, out.String())
	}
	return out.String()
}

// Each flaw of the full-size protocols has a run that fails only with its constant.
func TestConsensusFlaws(t *testing.T) {
	tier.Slow(t, "runs large specs")
	page := readPage(t, "docs/protocols.md")
	for _, f := range flaws.Read(t, "../../protocols/testdata") {
		t.Run(f.Name, func(t *testing.T) {
			if !strings.Contains(page, "`"+f.Name+"`") {
				t.Error("docs/protocols.md lacks the flaw")
			}
			replay := []string{"run", f.File, fmt.Sprint("--eot=", f.Rounds), fmt.Sprint("--eff=", f.Rounds)}
			for _, fault := range f.Faults {
				replay = append(replay, "--"+fault)
			}
			trace := filepath.Join(t.TempDir(), "run.trace")
			if f.Group == "stuck" { // a trace cannot record the violation of a transient relation
				checkExit(t, exitCounterexample, slices.Concat(replay, f.Flags)...)
			} else {
				checkExit(t, exitCounterexample, slices.Concat(replay, f.Flags, []string{"--trace", trace})...)
				if out := checkExit(t, exitCounterexample, "replay", trace); strings.Contains(out, "warning") {
					t.Errorf("a new trace is not of the current edition:\n%s", out)
				}
			}
			checkExit(t, exitOK, slices.Concat(replay, f.Flags[1:], []string{"--trace", trace})...)
			checkExit(t, exitOK, "replay", trace) // the invariants also hold between the steps of a round
			if f.Group != "missed" && !volume.Reduced() {
				checkExit(t, exitCounterexample, slices.Concat([]string{"verify", f.File}, f.Flags)...)
			}
		})
	}
}

func TestConsensusExpectationsAndFigures(t *testing.T) {
	tier.Slow(t, "runs large specs")
	t.Chdir(t.TempDir())
	for _, p := range protocols.Named("consensus") {
		if out := checkExit(t, exitOK, "lint", p.Name); !strings.Contains(out, "0 warnings") {
			t.Errorf("%s: %s", p.Name, out)
		}
		fullSize := p.Name != "consensus/election"
		if !fullSize || !volume.Reduced() {
			checkExit(t, exitOK, "test", p.Name)
		}
		if source, _ := protocols.Text(p.Name); strings.Contains(source, "\n// figure ") {
			checkExit(t, exitOK, "draw", p.Name, "--figure", "all")
		}
	}
	for _, file := range []string{
		"raft-old-term.svg", "vr-transfer.svg", "multi-paxos-promise.svg",
		"raft-outline.svg", "vr-outline.svg", "multi-paxos-outline.svg",
	} {
		if figure, err := os.ReadFile(file); !bytes.Contains(figure, []byte("Violation")) {
			t.Errorf("%s shows no violation: %v", file, err)
		}
	}
}
