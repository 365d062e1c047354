package translate_test

import (
	"math/big"
	"math/rand/v2"
	"slices"

	"molly/failure"
)

// scenarios returns all admissible scenarios if there are at most limit, and otherwise that many
// random ones.
func scenarios(random *rand.Rand, spec failure.Spec, limit int) (list []failure.Scenario) {
	if spec.Scenarios(nodes).Cmp(big.NewInt(int64(limit))) <= 0 {
		for scenario := range spec.Each(nodes) {
			list = append(list, slices.Clone(scenario))
		}
		return list
	}
	var byKind [][]failure.Fault
	faults := failure.Scenario(spec.Faults(nodes))
	for kind := range failure.AllKinds() {
		if ofKind := faults.Of(kind); len(ofKind) > 0 {
			byKind = append(byKind, ofKind)
		}
	}
	for range limit {
		list = append(list, draw(random, spec, byKind))
	}
	return list
}

// draw returns an admissible scenario. Each kind of fault is equally likely, and there are enough
// attempts to reach the limits and to hit one message twice.
func draw(random *rand.Rand, spec failure.Spec, byKind [][]failure.Fault) (drawn failure.Scenario) {
	const maxAttempts = 24
	for range 1 + random.IntN(maxAttempts) {
		ofKind := byKind[random.IntN(len(byKind))]
		fault := ofKind[random.IntN(len(ofKind))]
		larger := failure.NewScenario(append(slices.Clone(drawn), fault)...)
		if larger.Admissible(spec, nodes) == nil {
			drawn = larger
		}
	}
	return drawn
}
