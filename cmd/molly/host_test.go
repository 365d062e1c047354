package main

import (
	"flag"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"molly/explore/fuzz"
	"molly/internal/dev/tier"
	"molly/node"
	"molly/node/host"
	"molly/node/sample/lock"
)

// locksMain is a node/host program for the system that molly calls "lock".
func locksMain() {
	var bug string
	host.Main(host.Target{
		Name:  "locks",
		Flags: func(f *flag.FlagSet) { f.StringVar(&bug, "bug", "", "enable a bug") },
		System: func() (*node.System, error) {
			return lock.System(lock.Options{AnyUnlock: bug == "any-unlock"}), nil
		},
		Plan: fuzz.Plan{Events: 500, Timer: 0.1, Duplicate: 0.1},
	})
}

// TestBothBinaries runs the same scripts against molly and a node/host program. $TARGET is the
// word that selects the lock sample.
func TestBothBinaries(t *testing.T) {
	tier.Slow(t, "starts many processes")
	for program, word := range map[string]string{"molly": "lock", "locks": "--fifo=false"} {
		t.Run(program, func(t *testing.T) {
			testscript.Run(t, testscript.Params{
				Dir:  "testdata/both",
				Cmds: map[string]func(*testscript.TestScript, bool, []string){"exits": exits},
				Setup: func(e *testscript.Env) error {
					e.Setenv("PROGRAM", program)
					e.Setenv("TARGET", word)
					return nil
				},
			})
		})
	}
}
