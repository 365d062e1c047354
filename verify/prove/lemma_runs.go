package prove

import (
	"context"
	"errors"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/internal/base/meter"
	"molly/internal/proof/search/lead"
	"molly/internal/proof/search/sample"
	"molly/internal/runs/guided"
	"molly/internal/spec/clock"
	"molly/verify"
)

// This file finds the concrete runs for the states that the search for lemmas has reached.

// target describes a wanted run.
type target struct {
	program *datalog.Program // in which that run violates never
	shows   func(*verify.Judged) bool
	// The limits on the work.
	searching, shrinking meter.Work
}

const (
	// witnessShrinking is the work for shortening a run that is not shown as a counterexample.
	witnessShrinking = meter.Second / 20
	// runRounds limits a run, beyond the program's timers.
	runRounds = 128
)

// runWork returns the work for finding one run. It grows with the system, because that run may not exist.
func (x *induction) runWork() meter.Work {
	const workPerTuple = meter.Second / 200
	return min(max(workPerTuple*meter.Work(len(x.abstract.Universe)), meter.Second/20), meter.Second)
}

// counterexample confirms an abstract violation. It fails with a *spuriousError if it finds no such run.
func (x *induction) counterexample(ctx context.Context, last *sample.Sample) (*Witness, error) {
	system := x.sampler.System
	l, err := x.leadTo(ctx, last, system.Circuit.Or(system.Violations...))
	if err != nil {
		return nil, err
	}
	shrinking := x.runWork()
	if x.NoSearch { // the caller shortens the run once it has ended its other searches
		shrinking = witnessShrinking
	}
	w, err := x.follow(ctx, l, target{x.written, x.violatesNever, x.runWork(), shrinking})
	if errors.Is(err, errUnconfirmed) {
		return nil, &spuriousError{l, x.runWork(), x.describeViolation(ctx, l)}
	}
	return w, err
}

func (x *induction) leadTo(ctx context.Context, last *sample.Sample, condition circuit.Lit) (*lead.Lead, error) {
	l, err := lead.New(ctx, x.sampler.System, x.sampler.Symmetry.Path(last), condition)
	if errors.Is(err, lead.ErrNoRun) {
		return nil, x.blameSymmetry(err)
	}
	return l, err
}

// follow returns a run that imitates an abstract one. It fails like [interleaving.witness].
func (x *watcher) follow(ctx context.Context, l *lead.Lead, t target) (*Witness, error) {
	return x.confirmFinding(ctx, x.imitate(ctx, l, t.program, t.searching), t)
}

// imitate returns a run that follows a lead to a violation of some program, or nil.
func (x *watcher) imitate(ctx context.Context, l *lead.Lead, p *datalog.Program, work meter.Work) *guided.Finding {
	if x.off.Leads {
		return nil
	}
	limited, cancel := meter.WithLimit(ctx, work)
	defer cancel()
	return l.Follow(limited, p, x.runOptions(runRounds, runRounds))
}

// guide is like follow, but uses guided runs.
func (x *watcher) guide(ctx context.Context, t target) (*Witness, error) {
	search, err := x.guidedRuns(t, 0)
	if err != nil {
		return nil, errUnconfirmed
	}
	limited, cancel := meter.WithLimit(ctx, t.searching)
	defer cancel()
	return x.confirmFinding(ctx, search.Next(limited), t)
}

func (x *watcher) guidedRuns(t target, rounds int) (*guided.Search, error) {
	rounds = max(rounds, clock.TimersEnd(t.program)) + runRounds
	o := guided.Options{Options: x.runOptions(rounds, rounds), OpenEOT: true, OpenEFF: true, OnlyNever: true}
	return guided.New(t.program, o)
}

// confirmFinding shortens a finding, which may be nil, and runs it with the ordinary evaluator.
func (x *watcher) confirmFinding(ctx context.Context, found *guided.Finding, t target) (*Witness, error) {
	if found == nil {
		return nil, errUnconfirmed
	}
	candidates := []guided.Finding{*found}
	if search, err := x.guidedRuns(t, found.EOT); err == nil {
		limited, cancel := meter.WithLimit(ctx, t.shrinking)
		defer cancel()
		candidates = slices.Insert(candidates, 0, search.Shrink(limited, *found, nil))
	}
	for _, f := range candidates {
		r := &replay{watcher: x, shows: t.shows}
		// A limit must not discard a violation.
		w, err := r.witness(ctx, r.start(context.WithoutCancel(ctx), x.Bounded(f.EOT+1, f.EOT+1), f.Faults))
		if err == nil {
			x.shown = append(x.shown, x.seenIn(r.run))
		}
		if !errors.Is(err, errUnconfirmed) {
			return w, err
		}
	}
	return nil, errUnconfirmed
}
