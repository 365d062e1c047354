package decide

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/runs/guided"
	"molly/verify"
)

// The limits of [SampleClaim].
const (
	claimRounds     = 96
	claimSearchWork = 4 * meter.Second
	claimShrinkWork = meter.Second / 2 // in addition to the work that the search took
	calmSearchWork  = meter.Second     // for runs without faults
)

// SampleClaim returns a short guided run that reaches a claim, or nil. It runs no exact search, so
// the run need not be minimal, and nil proves nothing.
func SampleClaim(ctx context.Context, p Problem, claim string) *Witness {
	p.Program = negateClaim(p.Program, claim)
	w := sampleViolation(ctx, p)
	if w != nil {
		w.Claim = claim
	}
	return w
}

// SampleTuple is [SampleClaim] for any tuple of a relation. It prefers a run without faults, and tries
// the others only if faulty is set.
func SampleTuple(ctx context.Context, p Problem, relation datalog.RelID, faulty bool) *Witness {
	forbidding := *p.Program
	forbidding.Never, forbidding.Pre, forbidding.Post = relation, datalog.NoRelation, datalog.NoRelation
	forbidding.Transients = nil
	p.Program = &forbidding
	calm := p
	calm.Spec, calm.OpenEFF = failure.Spec{EOT: p.Spec.EOT, NoLoss: true}, false
	brief, cancel := meter.WithLimit(ctx, calmSearchWork)
	defer cancel()
	if w := sampleViolation(brief, calm); w != nil || !faulty {
		return w
	}
	return sampleViolation(ctx, p)
}

// sampleViolation returns a short guided run that violates a never invariant, or nil.
func sampleViolation(ctx context.Context, p Problem) *Witness {
	p.Spec.Inputs = nil
	found := shortGuidedRun(ctx, p)
	if found == nil {
		return nil
	}
	effs := []int{found.EFF}
	if p.OpenEFF { // so that the cut in a figure of the run can have faults at any time
		effs = []int{found.EOT, found.EFF}
	}
	for _, eff := range effs {
		p.Spec.EOT, p.Spec.EFF = found.EOT, eff
		run, err := Replay(ctx, p.Program, p.Options, found.Faults)
		if err != nil || len(run.Violated) == 0 {
			continue
		}
		first := slices.MinFunc(run.Violated, func(a, b verify.Violation) int { return a.Time - b.Time })
		return &Witness{Time: first.Time, Spec: p.Spec, Scenario: run.Scenario}
	}
	return nil
}

// shortGuidedRun returns an unconfirmed violation of a never invariant, or nil.
func shortGuidedRun(ctx context.Context, p Problem) *guided.Finding {
	o := guided.Options{Options: p.Options, OpenEOT: p.OpenEOT, OpenEFF: p.OpenEFF, OnlyNever: true}
	if p.OpenEOT {
		o.Spec.EOT = o.Spec.EFF + claimRounds
	}
	if p.OpenEFF {
		o.Spec.EFF = o.Spec.EOT
	}
	runs, err := guided.New(p.Program, o)
	if err != nil {
		return nil
	}
	var spent meter.Work
	searching, endSearch := meter.WithLimit(meter.Counting(ctx, &spent), claimSearchWork)
	defer endSearch()
	found := runs.Next(searching)
	if found == nil || found.Err != nil {
		return nil
	}
	shrinking, endShrinking := meter.WithLimit(ctx, spent+claimShrinkWork)
	defer endShrinking()
	return new(runs.Shrink(shrinking, *found, nil)) // without pre and post, no run waits
}
