package main

import (
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"molly/internal/base/meter"
	"molly/internal/dev/volume"
)

// listingAllocations is a small part of what one whole listing of the inputs of digits.ded allocates. A
// listing that ignores the context charges no work, but it shows in this count, which needs no clock.
const listingAllocations = 1_000_000

// No command outlasts its timeout while it lists the inputs of all runs.
func TestEveryCommandStopsListing(t *testing.T) {
	text, err := os.ReadFile("testdata/digits.ded")
	if err != nil {
		t.Fatal(err)
	}
	// Loading a spec with pauses also lists inputs, for a warning.
	paused := strings.Replace(string(text), "eff=0", "eff=2 pauses=1", 1)
	lines := slices.Concat(specRuns, []string{"compile SPEC --to asp", "draw SPEC --counterexample -o DIR/x.svg"})
	for name, text := range map[string]string{"plain": string(text), "paused": paused} {
		dir := t.TempDir()
		spec := filepath.Join(dir, "digits.ded")
		if err := os.WriteFile(spec, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
		values := strings.NewReplacer("SPEC", spec, "DIR", dir, "GOAL", "code(_, _)", "CONDITION", "some code(_, _)")
		for _, line := range volume.Sample(4, lines) {
			// fuzz lists nothing, so its runs take place, and their allocations count too.
			args := strings.Fields(strings.Replace(line, "fuzz SPEC --runs 2", "fuzz SPEC --runs 1", 1))
			if name == "paused" && args[0] != "check" && args[0] != "lint" {
				continue
			}
			for i := range args {
				args[i] = values.Replace(args[i])
			}
			t.Run(name+"/"+args[0], func(t *testing.T) { checkStops(t, args) })
		}
	}
}

func checkStops(t *testing.T, args []string) {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	code, output := runToEnd(timeOutAfterWork(t, t.Context(), meter.Second/25), args)
	runtime.ReadMemStats(&after)
	n := after.Mallocs - before.Mallocs
	if n > listingAllocations {
		t.Errorf("molly %s: %d allocations; it has ignored the timeout", strings.Join(args, " "), n)
	}
	rejected := code == exitUsage && !expectedRefusal.MatchString(output)
	if rejected || code == exitInternal || crashPattern.MatchString(output) {
		t.Errorf("molly %s: exit code %d\n%s", strings.Join(args, " "), code, output)
	}
}
