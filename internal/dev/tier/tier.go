// Package tier keeps expensive integration tests out of a plain go test. The second tier has the
// tests that build programs, run WebAssembly, open a browser, run other tools, start many processes
// or solve large problems. It runs if MOLLY_ALL is set, as it is in .ci/run all, or if
// MOLLY_LONG is set.
package tier

import (
	"flag"
	"os"
	"testing"
)

// Enabled reports whether the environment asks for the second tier.
func Enabled() bool { return os.Getenv("MOLLY_ALL") != "" || os.Getenv("MOLLY_LONG") != "" }

// All reports whether the whole second tier runs, which -short prevents.
func All() bool { return Enabled() && !testing.Short() }

// RunsSlow reports whether slow tests run: in the second tier, or if -run or -programs asks for
// specific tests. The latter does not apply under -short, because mutation testing names every test.
func RunsSlow() bool {
	requested := false
	flag.Visit(func(f *flag.Flag) {
		requested = requested || f.Name == "test.run" || f.Name == "programs"
	})
	return Enabled() || (requested && !testing.Short())
}

// Second skips a test unless the whole second tier runs. Benchmarks are never skipped.
func Second(t testing.TB, reason string) {
	t.Helper()
	skipUnless(t, All(), reason)
}

// Slow skips a test unless [RunsSlow]. Unlike Second, it keeps the test for the race detector and
// for mutation testing. It suits tests that take a few seconds and build nothing.
func Slow(t testing.TB, reason string) {
	t.Helper()
	skipUnless(t, RunsSlow(), reason)
}

func skipUnless(t testing.TB, runs bool, reason string) {
	t.Helper()
	_, benchmark := t.(*testing.B)
	if !benchmark && !runs {
		t.Skipf("second tier (%s): set MOLLY_ALL=1", reason)
	}
}
