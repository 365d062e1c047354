package decide

import (
	"context"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/proof/portfolio"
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

// AssessFirstDepth returns an answer in which the whole problem is certified only at the first depth,
// and the never invariants as far as some work allows.
func AssessFirstDepth(ctx context.Context, p Problem, safetyWork meter.Work) (*Answer, error) {
	s := newScheduler(p)
	s.budget.effort = workOf(DefaultEffort)
	err := s.deepening.deepen(ctx, func() bool { return s.known.passes() }, nil)
	limited, cancel := meter.WithLimit(ctx, safetyWork)
	defer cancel()
	deepenSafety(limited, s.problem, s.known, nil)
	c := newConclusion(s)
	c.assess(ctx, true)
	c.Asked, c.graded = p, s.known.evidence
	return &c.Answer, err
}

// OnlyScopes runs the proofs of scopes, and the random runs that show them which values to limit. It takes the state
// of an attempt on the whole spec.
func OnlyScopes(ctx context.Context, p Problem, whole portfolio.Attempt, work meter.Work) *Theorem {
	s := newScheduler(p)
	s.attempts[wholeProof] = &whole
	s.race(ctx, work, plan{scopeProofs, randomRuns})
	return s.known.scope
}

// OnlyProof selects the proof of the whole spec.
func OnlyProof(o Options) Options {
	o.plan = plan{wholeProof}
	return o
}

// SafetyProvers lets a test supply the state of the whole proof.
var SafetyProvers = safetyProvers

// Lister returns the listing of the inputs that the replays of one search share.
func Lister(p Problem) func(ctx context.Context, eot int) (*datalog.Program, error) {
	s := newSetup(p)
	return func(ctx context.Context, eot int) (*datalog.Program, error) {
		return s.forRuns(ctx, s.boundsAt(eot, 0), nil)
	}
}

var ProveSmaller = proveSmaller
