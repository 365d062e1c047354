package prove

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
	"molly/eval"
	"molly/internal/base/meter"
	"molly/internal/spec/clock"
	"molly/verify"
	"molly/verify/prove/internal/interleave"
)

// A second search of interleaved steps decides pre, post and the transient relations, once the first has
// proved safety. Without a violating fair cycle, some recovery time exists. A concrete run that repeats a state
// must confirm the rest: a violation, and that pre can still hold after any recovery time.

var errFairCycle = errors.New("progress may depend on the speed of nodes or messages")

// forProgress returns that search, or an error if it does not apply.
func (x *interleaving) forProgress() (*interleaving, error) {
	system, err := x.reduce(true)
	if err != nil {
		return nil, err
	}
	next := &interleaving{watcher: newWatcher(x.model, x.written, system.Program, system.Models), system: system}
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

func (x *interleaving) progressProperties() []datalog.Property {
	return slices.DeleteFunc(x.program.Invariants(), func(q datalog.Property) bool { return q.Kind != datalog.PostProperty })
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
		if w := x.lasso(ctx, t); w != nil {
			return &Result{Verdict: Counterexample, Options: x.Options, Witness: w}, nil
		}
	}
	if len(cycles.Stuck) > 0 {
		return nil, cmp.Or(context.Cause(ctx), errFairCycle)
	}
	proof := *safety
	proof.Recovery = UnknownRecovery
	proof.Properties = slices.Clone(safety.Properties)
	trivial, _ := x.program.TrivialInvariants()
	for i, q := range x.progressProperties() {
		result := Property{Property: q, Reached: found.Reached.Has(i)}
		if result.Reached && !x.isExercised(ctx, q, found.Witnesses[i], cycles.Lasting[i]) {
			return nil, cmp.Or(context.Cause(ctx), fmt.Errorf("no run was found that exercises %q after recovery", q.Name))
		}
		if q.Transient != nil {
			result.Within = UnknownRecovery
		}
		proof.Properties = addGoal(proof.Properties, result, trivial)
	}
	declared := append(x.program.Invariants(), x.program.Claims()...)
	position := func(q Property) int {
		return slices.IndexFunc(declared, func(d datalog.Property) bool { return d.Kind == q.Kind && d.Name == q.Name })
	}
	slices.SortFunc(proof.Properties, func(a, b Property) int { return position(a) - position(b) })
	return &proof, nil
}

// isExercised reports whether one of some traces, which can be nil, leads to a run in which the precondition
// of a property holds arbitrarily late. That of a transient relation lasts once it holds.
func (x *interleaving) isExercised(ctx context.Context, q datalog.Property, traces ...*interleave.Trace) bool {
	required := func(judged *verify.Judged) bool {
		run := judged.Run
		loop := Loop{run.EOT(), run.EOT()}
		if q.Transient == nil {
			loop = firstLoop(ctx, run, run.EOT()-x.calmRounds())
		}
		for time := max(loop.From, 1); time <= loop.To; time++ {
			if slices.ContainsFunc(run.At(q.Relation, time), func(f eval.FactID) bool { return q.Has(run.Args(f)) }) {
				return true
			}
		}
		return false
	}
	return slices.ContainsFunc(traces, func(t *interleave.Trace) bool {
		if t == nil {
			return false
		}
		_, err := x.replay(ctx, t, x.calmRounds(), required)
		return err == nil
	})
}

// calmRounds returns the rounds after EFF within which a concrete run must repeat a state.
func (x *interleaving) calmRounds() int {
	const withoutTimers = 64
	return withoutTimers + 2*min(clock.Reach(x.written), maxTime)
}

// lasso returns a run that follows a trace and then repeats a violation forever, or nil.
func (x *interleaving) lasso(ctx context.Context, t *interleave.Trace) *Witness {
	calm := x.calmRounds()
	r, err := x.replay(ctx, t, calm, func(judged *verify.Judged) bool {
		return violates(judged) && firstLoop(ctx, judged.Run, judged.Run.EOT()-calm).To > 0
	})
	if err != nil {
		return nil
	}
	r.dropFaults(ctx)
	// Whole turns of the loop can go, as long as one remains.
	loop := firstLoop(ctx, r.run.Run, r.spec.EFF)
	shorter := replay{watcher: x.watcher, shows: violates}
	eot := loop.To + (r.spec.EOT-loop.To)%(loop.To-loop.From)
	if shorter.start(ctx, x.Bounded(eot, r.spec.EFF), r.run.Scenario) == nil {
		r = &shorter
	}
	return &Witness{Spec: r.spec, Scenario: r.run.Scenario, Violated: r.run.Violated, Loop: loop}
}

// firstLoop returns the first two rounds after EFF that have the same tuples, or zero. The scenario of a trace
// ends with EFF, and nothing that the system models reads a clock, so the rounds between them repeat forever.
func firstLoop(ctx context.Context, run *eval.Run, eff int) Loop {
	p, seen := run.Program(), map[string]int{}
	for time := eff + 1; time <= run.EOT(); time++ {
		var tuples []string
		for id := range datalog.RelID(len(p.Relations)) {
			if id == p.Now || id == p.Member {
				continue
			}
			for _, f := range run.At(id, time) {
				// Rules only compare stamps, so the age of a message matters, but not the round that sent it.
				args := slices.Clone(run.Args(f))
				for _, column := range p.StampsOf(id, args).Columns {
					args[column] = datalog.Int(args[column].Number() - int64(time))
				}
				tuples = append(tuples, datalog.FormatTuple(p.Relations[id].Name, args))
			}
		}
		meter.Charge(ctx, tupleWork*meter.Work(len(tuples))/4)
		slices.Sort(tuples)
		state := strings.Join(tuples, "\n")
		if earlier, repeated := seen[state]; repeated {
			return Loop{earlier, time}
		}
		seen[state] = time
	}
	return Loop{}
}
