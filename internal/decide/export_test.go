package decide

import (
	"context"

	"molly/internal/base/meter"
)

// DecideWithin lets a test end the effort at any point.
var DecideWithin = decideWithin

// SampleWitness searches without iterative deepening, which would reach the claims of a small program.
func SampleWitness(ctx context.Context, p Problem, claim string, work meter.Work) (*Witness, error) {
	s := newScheduler(p)
	s.budget.exact = meter.Second
	return s.sampleWitness(ctx, claim, work)
}

// WitnessRefutes reports whether a witness becomes the counterexample of a search.
func WitnessRefutes(ctx context.Context, p Problem, w Witness) bool {
	s := newScheduler(p)
	s.budget.effort = workOf(DefaultEffort)
	s.addWitness(ctx, w)
	return s.known.simulated != nil
}
