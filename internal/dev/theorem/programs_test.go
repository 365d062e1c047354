package theorem

import (
	"math/rand/v2"
	"testing"

	"molly/internal/dev/volume"
)

// The law relies on its generators to know which planted runs fail.
func TestPlantedRunsFailExactlyInFlawedPrograms(t *testing.T) {
	counts := map[bool]int{}
	for seed := range uint64(volume.Tiered(12, 100, 1000)) {
		p, err := lateProgram(t.Context(), rand.New(rand.NewPCG(seed, 0)))
		if err != nil {
			t.Fatal(err)
		}
		x := pretend(t, p.source, "{}")
		x.program = p
		x.judgeClaims()
		if x.failures != nil {
			t.Errorf("seed %d: %v", seed, x)
		}
		counts[x.counts["planted failures"] > 0]++
	}
	if counts[true] == 0 || counts[false] == 0 {
		t.Errorf("%d planted runs fail and %d do not, want some of each", counts[true], counts[false])
	}
}
