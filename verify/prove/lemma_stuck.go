package prove

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/proof/search/lemmas"
	"molly/internal/proof/trusted/limit"
	"molly/internal/proof/trusted/sentset"
	"molly/internal/spec/obstacle"
	"molly/verify"
)

// A stuck state of the abstract system is a lead. A concrete run to the same stored tuples, in which the
// faults then stop, is often stuck too.

// describeStuck states what a stuck state waits for.
func (x *induction) describeStuck(ctx context.Context, g limit.Guess) *obstacle.Obstacle {
	if g.Waiting == nil && slices.ContainsFunc(x.requiring, func(w *Witness) bool { return x.violatesLate(ctx, w) }) {
		return obstacle.LateInput.New()
	}
	p := x.abstract.Program
	wait := obstacle.PostWaits.New()
	if g.Waiting != nil {
		relation := p.SourceName(g.Waiting.Relation)
		wait = obstacle.TupleWaits.In(relation)
		wait.Name = datalog.FormatTuple(relation, g.Waiting.Args)
	}
	if g.Crashed != nil {
		wait = &obstacle.Obstacle{Kind: obstacle.WaitsAfterCrash, Nodes: g.Crashed, Cause: wait}
	}
	var repeated []string
	for _, message := range g.Live {
		repeated = append(repeated, p.SourceName(message.Relation))
	}
	slices.Sort(repeated)
	traffic := obstacle.WaitsSilently.Because(wait)
	if repeated != nil {
		traffic.Kind, traffic.Relations = obstacle.WaitsRepeating, slices.Compact(repeated)
	}
	return obstacle.StuckState.Because(traffic)
}

// violatesLate reports whether the inputs of a run make pre hold without post, if they come long after a start
// without faults. No protocol can react at once, so the property is then at fault.
func (x *induction) violatesLate(ctx context.Context, w *Witness) bool {
	inputs := slices.Clone(w.Scenario.Of(failure.Input))
	if len(inputs) == 0 {
		return false
	}
	delay, last := x.abstract.Horizon()+x.calmRounds(), 0
	for i := range inputs {
		inputs[i].Time += delay
		last = max(last, inputs[i].Time)
	}
	violates := func(inputs []failure.Fault, eot int) bool {
		r := &replay{watcher: x.watcher, shows: func(run *verify.Judged) bool { return len(run.Violated) > 0 }}
		return r.start(ctx, x.Bounded(eot, 1), inputs) == nil
	}
	for _, eot := range []int{last, w.Spec.EOT + delay} {
		if violates(inputs, eot) && !violates(nil, eot) {
			return true
		}
	}
	return false
}

// followStuck returns a concrete run that never recovers, or nil.
func (x *induction) followStuck(ctx context.Context, stuck *lemmas.StuckError) *Witness {
	program, condition := x.storing(stuck)
	l, err := x.leadTo(ctx, stuck.Sample, condition)
	if err != nil {
		return nil
	}
	found := x.imitate(ctx, l, program, x.runWork())
	if found == nil {
		return nil
	}
	faults := slices.Clone(found.Faults)
	for _, node := range stuck.Crashed {
		crashes := func(f failure.Fault) bool { return f.Kind == failure.Crash && f.Node == node }
		if !slices.ContainsFunc(faults, crashes) {
			faults = append(faults, failure.CrashAt(node, found.EOT))
		}
	}
	r, err := x.prolong(ctx, faults, found.EOT, x.violatesForever(ctx))
	if err != nil {
		return nil
	}
	return r.lasso(ctx)
}

// storing returns a program whose only never rule is that the nodes store exactly the tuples of a stuck
// state, and that condition in the abstract system.
func (x *induction) storing(stuck *lemmas.StuckError) (*datalog.Program, circuit.Lit) {
	system, userRelations := x.sampler.System, len(x.written.WithoutFaults().Relations)
	var premises []datalog.Literal
	var gates []circuit.Lit
	for i, latch := range system.Latches {
		t := x.abstract.Universe[i]
		if t.Kind != sentset.Stored || int(t.Relation) >= userRelations {
			continue
		}
		premise, gate := datalog.Literal{Atom: x.premiseFor(atom{t.Relation, t.Args})}, latch.Lit
		if _, stored := slices.BinarySearch(stuck.Sample.State, uint16(i)); !stored {
			premise.Kind, gate = datalog.Negative, gate.Not()
		}
		premises, gates = append(premises, premise), append(gates, gate)
	}
	return withOnlyNever(x.written, premises...), system.Circuit.And(gates...)
}

// prolong runs some faults that end at a given time, and then enough rounds for a loop.
func (x *induction) prolong(
	ctx context.Context, faults []failure.Fault, end int, shows func(*verify.Judged) bool,
) (*replay, error) {
	// Equal rounds repeat only once no rule can tell them apart, and no delayed copy is in flight.
	eff := max(end, x.abstract.Horizon()) + 2*x.Spec.Delay + 1
	r := &replay{watcher: x.watcher, shows: shows}
	return r, r.start(ctx, x.Bounded(eff+x.calmRounds(), eff), faults)
}
