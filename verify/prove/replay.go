package prove

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/proof/search/interleave"
	"molly/internal/runs/random"
	"molly/internal/spec/obstacle"
	"molly/verify"
)

// errUnconfirmed means that no admissible run follows a trace of interleaved steps to its goal.
var errUnconfirmed = obstacle.Unconfirmed.New()

// replay is a concrete run that shows the goal of a trace.
type replay struct {
	watcher *watcher
	shows   func(*verify.Judged) bool
	spec    failure.Spec
	world   *verify.World
	run     *verify.Judged
}

// replay runs the schedule of a trace, and then some calm rounds. With a *verify.ProgramError, the result has
// the bounds of that run.
func (x *interleaving) replay(
	ctx context.Context, t *interleave.Trace, calm int, shows func(*verify.Judged) bool,
) (*replay, error) {
	s := t.Schedule(x.system)
	r := &replay{watcher: x.watcher, shows: shows}
	// Most nodes do nothing while they wait, so they need no pauses.
	eff := s.Rounds + 1
	err := r.start(ctx, x.Bounded(eff+calm, eff), s.Others)
	if errors.Is(err, errUnconfirmed) && x.Spec.Pauses > 0 {
		err = r.start(ctx, r.spec, slices.Concat(s.Pauses, s.Others))
	}
	return r, err
}

// compileWork is the work of preparing a rule for a run.
const compileWork = 200

// start runs those of some faults that a failure model allows. The others name default options, or
// messages that cannot be delayed.
func (r *replay) start(ctx context.Context, spec failure.Spec, faults []failure.Fault) error {
	p, err := cmp.Or(r.watcher.bounded, r.watcher.Source).WithScenario(r.watcher.Nodes, spec, faults)
	if err != nil {
		return err
	}
	r.watcher.bounded = cmp.Or(r.watcher.bounded, p) // its queues and pauses need no further rewriting
	meter.Charge(ctx, compileWork*meter.Work(len(p.Rules)))
	r.spec, r.spec.Inputs = spec, p.Choices()
	var allowed []failure.Fault
	for _, f := range faults {
		if f, err := r.spec.Inputs.Find(f); err == nil && r.spec.Allows(f, r.watcher.Nodes) == nil {
			allowed = append(allowed, f)
		}
	}
	options := verify.Options{Spec: r.spec, Nodes: r.watcher.Nodes, MaxFacts: r.watcher.MaxFacts}
	r.world, err = verify.NewWorld(ctx, p, options)
	if err != nil {
		return err
	}
	return r.try(ctx, failure.NewScenario(allowed...))
}

// try adopts a scenario if its run shows the goal.
func (r *replay) try(ctx context.Context, sc failure.Scenario) error {
	if sc.Admissible(r.spec, r.watcher.Nodes) != nil {
		return errUnconfirmed
	}
	run, err := r.world.Judge(ctx, sc)
	if err != nil {
		return err
	}
	// A run that was meant to show something else can be a counterexample too.
	r.watcher.found.report(&Witness{Spec: r.spec, Scenario: run.Scenario, Violated: run.Violated})
	if !r.shows(run) {
		return errUnconfirmed
	}
	r.run = run
	return nil
}

// witness returns a short run that shows the goal of a trace.
func (x *interleaving) witness(ctx context.Context, t *interleave.Trace, shows func(*verify.Judged) bool) (*Witness, error) {
	r, err := x.replay(context.WithoutCancel(ctx), t, 0, shows) // a limit must not discard a violation
	return r.witness(ctx, err)
}

// witness shortens the run, unless its start has failed with an error.
func (r *replay) witness(ctx context.Context, err error) (*Witness, error) {
	if wrong, is := errors.AsType[*verify.ProgramError](err); is {
		return &Witness{Spec: r.spec, Scenario: wrong.Scenario}, err
	} else if err != nil {
		return nil, err
	}
	r.dropFaults(ctx)
	r.lowerBounds(ctx)
	return &Witness{Spec: r.spec, Scenario: r.run.Scenario, Violated: r.run.Violated}, nil
}

var dropOrder = []failure.Kind{
	failure.Pause, failure.Hold, failure.Lose, failure.Arrive, failure.Omission, failure.Late, failure.Twice,
	failure.Outage, failure.Crash, failure.Declared, failure.Input,
}

// dropFaults removes faults and inputs until each one is needed, or the context ends. Faults go first, because
// an input can make a queue keep the order for which they were added.
func (r *replay) dropFaults(ctx context.Context) {
	// A loss and a later arrival make up a delay, and often neither can go alone.
	if inputs := r.run.Scenario.Of(failure.Input); len(inputs) < len(r.run.Scenario) {
		_ = r.try(ctx, inputs) // most claims need no fault
	}
	for size := -1; size != len(r.run.Scenario); {
		size = len(r.run.Scenario)
		for _, kind := range dropOrder {
			r.drop(ctx, r.run.Scenario.Of(kind))
		}
	}
}

// drop removes as many of some faults as it can, by halves.
func (r *replay) drop(ctx context.Context, faults []failure.Fault) {
	if len(faults) == 0 || ctx.Err() != nil {
		return
	}
	rest := slices.DeleteFunc(slices.Clone(r.run.Scenario), func(f failure.Fault) bool { return slices.Contains(faults, f) })
	if r.try(ctx, rest) != nil && len(faults) > 1 {
		r.drop(ctx, faults[len(faults)/2:])
		r.drop(ctx, faults[:len(faults)/2])
	}
}

// lowerBounds ends the faults, and then the run, as early as the scenario allows.
func (r *replay) lowerBounds(ctx context.Context) {
	eff := max(random.NeedsEFF(r.run.Scenario), 1)
	for eot := max(r.spec.EOT-1, eff); eot >= eff; eot-- {
		shorter := *r
		if shorter.start(ctx, r.watcher.Bounded(eot, eff), r.run.Scenario) != nil {
			return
		}
		*r = shorter
	}
}
