package warn

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/runs/random"
	"molly/verify"
	"molly/verify/prove"
)

// One run excludes a warning such as silent-node. A few random runs usually have one, and cost far less than a proof.

const (
	sampledRuns    = 32 // for each length
	reactionRounds = 6  // after the last fault
)

// unbounded returns the proof, or the options that one would have.
func (r Runs) unbounded() *prove.Result {
	if r.Proof != nil {
		return r.Proof
	}
	o := prove.Options{Spec: r.Spec, Nodes: r.Nodes, MaxFacts: r.MaxFacts}
	o.Spec.EOT, o.Spec.EFF, o.Spec.CrashUntil, o.Spec.Inputs = 1, 0, 0, nil
	return &prove.Result{Options: o}
}

// shortBounds returns bounds that a proof covers, and that let every timer expire. A search under them can explain a
// warning, but never excludes one.
func (r Runs) shortBounds() failure.Spec {
	eff := slices.Max(random.Horizons(r.Program, 0))
	recovery := reactionRounds
	if r.Proof.Recovery != prove.UnknownRecovery {
		recovery = r.Proof.Recovery + 1
	}
	return r.Proof.Options.Bounded(eff+recovery, eff)
}

// unseen returns the subjects that no random run of any length shows.
func unseen[T any](ctx context.Context, p *datalog.Program, o prove.Options, subjects []T, shows func(*eval.Lineage) func(T) bool) []T {
	subjects = slices.Clone(subjects)
	for _, horizon := range random.Horizons(p, 2*reactionRounds) {
		if len(subjects) == 0 {
			break
		}
		bounded := verify.Options{Spec: o.Bounded(horizon+reactionRounds, horizon), Nodes: o.Nodes, MaxFacts: o.MaxFacts}
		runs, err := random.New(ctx, p, bounded, horizon)
		for i := 0; i < sampledRuns && len(subjects) > 0 && err == nil; i++ {
			var run random.Run
			if run, err = runs.Next(ctx); err == nil {
				subjects = slices.DeleteFunc(subjects, shows(run.Lineage))
			}
		}
	}
	return subjects
}

// sampled reports whether a random run that a proof covers has some property. It is false under bounds, because the
// exact search has its evaluation already.
func (c *checker) sampled(has func(*eval.Lineage) bool) bool {
	if c.Proof == nil {
		return false
	}
	shows := func(run *eval.Lineage) func(bool) bool { return func(bool) bool { return has(run) } }
	return len(unseen(c.ctx, c.Program, c.Proof.Options, []bool{true}, shows)) == 0
}

// occurs reports whether a probe fires in some covered run. has must be the same test for a run without the probe.
func (c *checker) occurs(probe *datalog.Program, has func(*eval.Lineage) bool) (bool, error) {
	if c.sampled(has) {
		return true, nil
	}
	found, err := c.find(probe)
	return found != nil, err
}

// everHas returns the test whether a relation has a tuple that matches, in some round.
func everHas(id datalog.RelID, matches func(run *eval.Lineage, f eval.FactID) bool) func(*eval.Lineage) bool {
	return func(run *eval.Lineage) bool {
		for time := 1; time <= run.EOT(); time++ {
			if slices.ContainsFunc(run.At(id, time), func(f eval.FactID) bool { return matches == nil || matches(run, f) }) {
				return true
			}
		}
		return false
	}
}
