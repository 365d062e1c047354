package decide

import (
	"context"
	"errors"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/spec/clause"
)

// This file serves the analyses that need a bounded search for each of many variants of a spec.
// On a large spec, each of those would use up its effort within the first few rounds.

const (
	// largeRules is the least size of a large spec. Smaller ones often have a quick proof even if
	// their bounded searches are slow.
	largeRules = 40
	// The symbolic evaluation of trialRounds takes more than trialWork in a large spec.
	trialRounds = 16
	trialWork   = meter.Second / 2
)

// SamplingEffort is the effort that gives random and guided runs one second of work.
const SamplingEffort = runsPart

// SampledRounds is the least time for which the guided runs of open bounds can have faults.
const SampledRounds = guidedRounds

var errLarge = errors.New("the spec is too large for repeated bounded searches")

// OnlyRuns returns options that leave only the sampled runs, so the answer is never a pass.
func OnlyRuns(effort int) Options {
	return Options{Effort: effort, NoProof: errLarge.Error(), plan: samplingPlan}
}

// SkippedDeepening reports whether an answer, which may be nil, has had no bounded search.
func (a *Answer) SkippedDeepening() bool { return a != nil && a.onlySampled }

// IsLarge reports whether an answer, which may be nil, is that of a large spec without bounds.
func (a *Answer) IsLarge(ctx context.Context) bool {
	return a.SkippedDeepening() || (a != nil && a.Asked.isLarge(ctx))
}

func (p Problem) isLarge(ctx context.Context) bool {
	if !p.OpenEOT || !p.OpenEFF || writtenRules(p.Program) < largeRules {
		return false
	}
	trial, cancel := meter.WithLimit(ctx, trialWork)
	defer cancel()
	s := newSetup(p)
	world, err := SearchWorld(trial, Given(p.Program, s.options(s.boundsAt(trialRounds, 0))))
	if err == nil {
		_, err = world.Space(trial)
	}
	return ctx.Err() == nil && (trial.Err() != nil || TooLarge(err))
}

// writtenRules counts the rules of the source, however many each was rewritten to.
func writtenRules(p *datalog.Program) int {
	positions := map[datalog.Position]bool{}
	for i := range p.Rules {
		if clause.IsWritten(p, &p.Rules[i]) {
			positions[p.Rules[i].Pos] = true
		}
	}
	return len(positions)
}
