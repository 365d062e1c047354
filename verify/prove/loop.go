package prove

import (
	"context"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/base/meter"
	"molly/internal/proof/trusted/translate"
	"molly/internal/spec/clock"
	"molly/verify"
)

// A search without the exact semantics needs a concrete run that repeats a state, to confirm that a violation
// or a precondition lasts forever.

// calmRounds returns the rounds after EFF within which such a run must repeat a state.
func (x *watcher) calmRounds() int {
	const withoutTimers = 64
	return withoutTimers + 2*min(clock.Reach(x.written), translate.MaxTime)
}

// exercisesLate returns the test that the precondition of a property holds arbitrarily late. That of a transient
// relation lasts once it holds.
func (x *watcher) exercisesLate(ctx context.Context, q datalog.Property) func(*verify.Judged) bool {
	return func(judged *verify.Judged) bool {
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
}

// violatesForever returns the test that a run repeats a violation forever.
func (x *watcher) violatesForever(ctx context.Context) func(*verify.Judged) bool {
	return func(judged *verify.Judged) bool {
		return violates(judged) && firstLoop(ctx, judged.Run, judged.Run.EOT()-x.calmRounds()).To > 0
	}
}

// lasso shortens a run that passes that test.
func (r *replay) lasso(ctx context.Context) *Witness {
	r.dropFaults(ctx)
	// Whole turns of the loop can go, as long as one remains.
	loop := firstLoop(ctx, r.run.Run, r.spec.EFF)
	shorter := replay{watcher: r.watcher, shows: violates}
	eot := loop.To + (r.spec.EOT-loop.To)%(loop.To-loop.From)
	if shorter.start(ctx, r.watcher.Bounded(eot, r.spec.EFF), r.run.Scenario) == nil {
		r = &shorter
	}
	w := &Witness{Spec: r.spec, Scenario: r.run.Scenario, Violated: r.run.Violated, Loop: loop}
	r.watcher.found.report(w)
	return w
}

// firstLoop returns the first two rounds after EFF that have the same tuples, or zero. The scenario ends with
// EFF, and no property depends on a later time, so the rounds between them repeat forever.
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
		meter.Charge(ctx, translate.TupleWork*meter.Work(len(tuples))/4)
		slices.Sort(tuples)
		state := strings.Join(tuples, "\n")
		if earlier, repeated := seen[state]; repeated {
			return Loop{earlier, time}
		}
		seen[state] = time
	}
	return Loop{}
}
