package laws

import (
	"testing"

	"molly/failure"
	"molly/internal/dev/tier"
)

func TestLawLazyRuns(t *testing.T) {
	tier.Slow(t, "many random programs")
	LazyRuns().Test(t, *firstSeed, *programs)
}

func TestLazyRunsCanFail(t *testing.T) {
	forgetful := lazyRuns(func(faults []failure.Fault) []failure.Fault { return faults[:len(faults)/2] })
	for _, kind := range []string{"given run differs", "random run differs"} {
		if !forgetful.Rejects(t.Context(), kind) {
			t.Errorf("no %q", kind)
		}
	}
}
