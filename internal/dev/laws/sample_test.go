package laws

import (
	"slices"
	"strings"
	"testing"

	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
)

// A mutant is a law with a planted bug, and a part of the kind of violation that reveals the bug.
type mutant struct {
	law  Law
	kind string
}

// testTiered is [Law.Test], except in the first tier. There it checks a sample that draws every
// feature, but not every pair of features. The sample must also reject the mutants.
func testTiered(t *testing.T, law Law, mutants ...mutant) {
	if tier.Enabled() || !volume.Reduced() || *firstSeed != 0 {
		law.Test(t, *firstSeed, *programs)
		return
	}
	const maxPrograms = 200
	total, seeds := newTally(), neighborSeeds(law)
	for _, seed := range seeds {
		law.testSeed(t, total, seed)
	}
	// More programs close any gaps, so that an unrelated change to Molly does not fail the test.
	for seed := slices.Max(seeds) + 1; law.evidenceGaps(total) != nil && len(seeds) < maxPrograms; seed++ {
		law.testSeed(t, total, seed)
		seeds = append(seeds, seed)
	}
	t.Log(total)
	for _, gap := range law.evidenceGaps(total) {
		t.Error(gap)
	}
	for _, m := range mutants {
		reveals := func(v violation) bool { return strings.Contains(v.kind, m.kind) }
		rejects := func(seed uint64) bool {
			return slices.ContainsFunc(m.law.trySeed(t.Context(), seed).violations, reveals)
		}
		if !slices.ContainsFunc(seeds, rejects) {
			t.Errorf("the mutated law accepts the seeds %v, want a violation of the kind %q", seeds, m.kind)
		}
	}
}

// neighborSeeds returns the seeds of the first cycle that combine two consecutive groups of features.
func neighborSeeds(law Law) (seeds []uint64) {
	for seed, groups := range cycle(len(law.allowed())) {
		if groups[1] == groups[0]+1 {
			seeds = append(seeds, uint64(seed))
		}
	}
	return seeds
}
