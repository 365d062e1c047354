package decide

import (
	"context"

	"molly/internal/base/meter"
	"molly/verify"
)

// DecideWithin lets a test end the effort at any point.
var DecideWithin = decideWithin

// SampleWitness searches without a ladder, which would reach the claims of a small program.
func SampleWitness(ctx context.Context, p Problem, claim string, work meter.Work) (*Witness, error) {
	s := newScheduler(p)
	s.budget.exactWork = meter.Second
	return s.sampleWitness(ctx, claim, work)
}

// WitnessRefutes reports whether a witness becomes the counterexample of a search.
func WitnessRefutes(ctx context.Context, p Problem, w Witness) bool {
	s := newScheduler(p)
	s.budget.work = workOf(DefaultEffort)
	s.addWitness(ctx, w)
	return s.known.simulated != nil
}

// KeepsSampling reports whether random runs keep their work if the effort ends after a rung.
func KeepsSampling(ctx context.Context, p Problem, rung *verify.Verdict) bool {
	s := newScheduler(p)
	s.budget.work = workOf(DefaultEffort)
	s.budget.extraLeft = meter.NewBudget(s.budget.work / extraPart)
	s.known.certified = []*verify.Verdict{rung}
	s.limitExtra(true)
	ctx, cancel := s.budget.charging(ctx, extra)
	defer cancel()
	meter.Charge(ctx, s.budget.work/extraPart/2)
	return ctx.Err() == nil
}
