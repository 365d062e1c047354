package compat

import (
	"flag"
	"io"
	"strings"
	"testing"

	"molly/node"
	"molly/node/host"
	"molly/node/sample/lock"
)

func hostProgram(t *testing.T) Program {
	target := host.Target{
		Name:   "host",
		Flags:  func(f *flag.FlagSet) { f.Int("nodes", 3, "number of nodes") },
		System: func() (*node.System, error) { return lock.System(lock.Options{}), nil },
	}
	return func(args []string, out io.Writer) int {
		return host.Run(t.Context(), target, args, strings.NewReader(""), out, out)
	}
}

func TestReleasedHostFlags(t *testing.T) {
	CheckFlags(t, "testdata/host-flags.txt", hostProgram(t))
}

func TestFlagChangesAreDetected(t *testing.T) {
	for line, want := range map[string]string{
		"host gone:":             "command was removed",
		"host fuzz: --gone":      "--gone is rejected",
		"host fuzz: --runs":      "--runs is rejected",
		"host fuzz: --runs=1s":   "--runs=1s is rejected",
		"host fuzz: --fifo=true": "--fifo no longer takes a value",
	} {
		got := flagProblems(line, hostProgram(t))
		if len(got) != 1 || !strings.Contains(got[0], want) {
			t.Errorf("%s: got %q, want %q", line, got, want)
		}
	}
}
