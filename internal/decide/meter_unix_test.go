//go:build unix

package decide_test

import (
	"context"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/dev/tier"
)

// longestStretch limits the CPU time between two charges. It is several times what the specs below
// need, so that a busy machine passes.
const longestStretch = 750 * time.Millisecond

// slowestSecond is likewise several times the CPU time of one unit of effort.
const slowestSecond = 5 * time.Second

func cpuTime() time.Duration {
	var usage syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage) // cannot fail for the calling process
	return time.Duration(usage.Utime.Nano())
}

// unmetered returns the longest CPU time between two charges, and the total work.
func unmetered(ctx context.Context, compute func(context.Context)) (longest time.Duration, total meter.Work) {
	last := cpuTime()
	observe := func(work meter.Work) {
		now := cpuTime()
		longest, last, total = max(longest, now-last), now, total+work
	}
	compute(meter.With(ctx, observe))
	observe(0)
	return longest, total
}

// A loop that does not charge the meter does not observe the effort either.
func TestAllWorkIsMetered(t *testing.T) {
	tier.Second(t, "large specs")
	const effort = 2
	for _, name := range []string{"bank", "clock_ballots", "draw", "one_run", "ppaxos", "raft", "stream", "tendermint"} {
		p, found := dedalus.Loader{}.Load(filepath.Join("testdata", name+".ded"))
		if p == nil {
			t.Fatal(found.Errors())
		}
		measure := func() (longest, spent time.Duration, total meter.Work) {
			start := cpuTime()
			longest, total = unmetered(t.Context(), func(ctx context.Context) {
				problem, err := decide.Open(p, dedalus.Settings{})
				if err == nil {
					_, err = decide.Decide(ctx, *problem, decide.Options{Effort: effort})
				}
				if err != nil {
					t.Errorf("%s: %v", name, err)
				}
			})
			return longest, cpuTime() - start, total
		}
		longest, spent, total := measure()
		if longest > longestStretch || spent > effort*slowestSecond {
			// Other processes can double the CPU time for a while, but a missing charge recurs.
			longest, spent, total = measure()
		}
		if longest > longestStretch || total > effort*meter.Second*3/2 {
			t.Errorf("%s: %v without a charge, and %.2f times the effort", name, longest, float64(total)/float64(effort*meter.Second))
		}
		// Frequent charges can still be far too small.
		if spent > effort*slowestSecond {
			t.Errorf("%s: effort %d takes %v of CPU time", name, effort, spent)
		}
	}
}

func TestUnmeteredWorkIsSeen(t *testing.T) {
	tier.Second(t, "spins")
	longest, _ := unmetered(t.Context(), func(ctx context.Context) {
		meter.Charge(ctx, 1)
		for start, sum := cpuTime(), 0; cpuTime()-start <= longestStretch; {
			for i := range 1_000_000 {
				sum += i
			}
		}
	})
	if longest <= longestStretch {
		t.Errorf("the longest stretch is %v", longest)
	}
}
