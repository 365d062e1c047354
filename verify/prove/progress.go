package prove

import (
	"cmp"
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/proof/search/interleave"
	"molly/internal/spec/obstacle"
)

// A second search of interleaved steps decides pre, post and the transient relations, once the first has
// proved safety. Without a violating fair cycle, some recovery time exists. A concrete run that repeats a state
// must confirm the rest: a violation, and that pre can still hold after any recovery time.

var errFairCycle = obstacle.FairCycle.New()

// forProgress returns that search, or an error if it does not apply.
func (x *interleaving) forProgress() (*interleaving, error) {
	system, err := x.reduce(true)
	if err != nil {
		return nil, err
	}
	next := &interleaving{watcher: newWatcher(x.model, x.written, system.Program, system), system: system}
	for _, q := range x.progressProperties() {
		w := watchAny(q.Relation, q.Has)
		if q.Transient != nil {
			w = watchAny(q.Transient.Relation, anyTuple)
		}
		next.watches = append(next.watches, w)
	}
	if system.CountsRounds() && system.UnmetPost != datalog.NoRelation {
		next.unmet = 1 << len(next.watches)
		next.watches = append(next.watches, watchAny(system.UnmetPost, anyTuple))
	}
	next.search, err = interleave.New(system, next.watches)
	return next, err
}

func (x *watcher) progressProperties() []datalog.Property {
	return slices.DeleteFunc(x.Program.Invariants(), func(q datalog.Property) bool { return q.Kind != datalog.PostProperty })
}

// runProgress returns a counterexample, or extends a proof of safety to one with [UnknownRecovery].
func (x *interleaving) runProgress(ctx context.Context, safety *Result) (*Result, error) {
	found, err := x.search.Run(ctx)
	if err != nil {
		return nil, err
	}
	cycles, err := x.search.FairCycles(ctx)
	if err != nil {
		return nil, err
	}
	for _, t := range cycles.Stuck {
		if r, err := x.replay(ctx, t, x.calmRounds(), x.violatesForever(ctx)); err == nil {
			return &Result{Verdict: Counterexample, Options: x.Options, Witness: r.lasso(ctx)}, nil
		}
	}
	if len(cycles.Stuck) > 0 {
		return nil, cmp.Or[error](context.Cause(ctx), errFairCycle)
	}
	proof := *safety
	proof.Recovery = UnknownRecovery
	proof.Properties = slices.Clone(safety.Properties)
	trivial, _ := x.Program.TrivialInvariants()
	for i, q := range x.progressProperties() {
		result := Property{Property: q, Reached: found.Reached.Has(i)}
		if result.Reached && !x.isExercised(ctx, q, found.Witnesses[i], cycles.Lasting[i]) {
			return nil, cmp.Or[error](context.Cause(ctx), obstacle.UnexercisedLater.Named(q.Name))
		}
		if q.Transient != nil {
			result.Within = UnknownRecovery
		}
		proof.Properties = addGoal(proof.Properties, result, trivial)
	}
	x.sortProperties(proof.Properties)
	return &proof, nil
}

// sortProperties restores the order of the declarations.
func (x *watcher) sortProperties(list []Property) {
	declared := append(x.Program.Invariants(), x.Program.Claims()...)
	position := func(q Property) int {
		return slices.IndexFunc(declared, func(d datalog.Property) bool { return d.Kind == q.Kind && d.Name == q.Name })
	}
	slices.SortFunc(list, func(a, b Property) int { return position(a) - position(b) })
}

// isExercised reports whether one of some traces, which can be nil, leads to a run that exercises a property.
func (x *interleaving) isExercised(ctx context.Context, q datalog.Property, traces ...*interleave.Trace) bool {
	return slices.ContainsFunc(traces, func(t *interleave.Trace) bool {
		if t == nil {
			return false
		}
		_, err := x.replay(ctx, t, x.calmRounds(), x.exercisesLate(ctx, q))
		return err == nil
	})
}
