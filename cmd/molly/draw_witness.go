package main

// This file prepares the run that reaches a claim for --lineage witness.

import (
	"cmp"
	"context"
	"slices"

	"molly"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/viz/view"
)

// witnessShrinkWork limits the reruns that minimize a witness.
const witnessShrinkWork = meter.Second

// forLineage minimizes a witness, and continues its run, so that the figure can count retries. It keeps
// the session's bounds if the user has chosen EOT, or if the longer run fails or misses the claim.
func (e *session) forLineage(ctx context.Context, o molly.Options, sc failure.Scenario) failure.Scenario {
	run := claimedRun(ctx, e.Question, sc)
	if run == nil {
		return sc
	}
	run = e.minimizeWitness(ctx, run)
	if cmp.Or(o.EOT, e.Program.Settings().EOT) != nil {
		return run.Scenario
	}
	o = withRoomForRetries(e.Program, o, run, view.Claims(run)[0].Time)
	longer, err := e.Program.ChooseForRun(ctx, o, 0, run.Scenario...)
	if err != nil {
		return run.Scenario
	}
	longer, faults, err := longer.Allowing(run.Scenario)
	if err != nil {
		return run.Scenario
	}
	if extended := claimedRun(ctx, longer, failure.NewScenario(faults...)); extended != nil {
		e.Question, run = longer, extended
	}
	return run.Scenario
}

// minimizeWitness removes the faults and inputs that a claim does not need. A random run has many.
func (e *session) minimizeWitness(ctx context.Context, run *eval.Run) *eval.Run {
	ctx, cancel := meter.WithLimit(ctx, witnessShrinkWork)
	defer cancel()
	for _, event := range slices.Backward(run.Scenario) {
		others := slices.DeleteFunc(slices.Clone(run.Scenario), func(f failure.Fault) bool { return f == event })
		if smaller := claimedRun(ctx, e.Question, others); smaller != nil {
			run = smaller
		}
	}
	return run
}

// claimedRun returns the run of a scenario, or nil if that fails or reaches no claim.
func claimedRun(ctx context.Context, q *molly.Question, sc failure.Scenario) *eval.Run {
	x, err := q.Run(ctx, sc)
	if err != nil || view.Claims(x.Run) == nil {
		return nil
	}
	return x.Run
}
