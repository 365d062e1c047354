package waits

import (
	"context"
	"slices"
	"sync"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/explain/waiver"
	"molly/internal/facts"
	"molly/internal/spec/obligation"
)

const (
	// shortestWatch is the fewest rounds at the end of a rerun in which no wait may persist.
	shortestWatch = 10
	// laterTurns is the distance of the second test of a lift from the first.
	laterTurns = 3
	// A lift that multiplies the work of a run by more than floodFactor fails its test.
	floodFactor = 8
)

// rerun is a longer run that can be resumed with each of some lifts.
type rerun struct {
	inquiry   *inquiry
	evaluator *eval.Evaluator
	spec      failure.Spec
	inputs    [][]failure.Fault // by lift
	run       *eval.Run         // the latest, or nil after an error

	// Of the unchanged run:
	work   meter.Work
	unmet  []datalog.Fact
	unsafe bool

	deadline int // the first round that is judged
}

// newRerun evaluates the unchanged run until some rounds after a deadline. It returns nil if that
// fails, or does not violate the goal.
func (q *inquiry) newRerun(lifts []waiver.Lift, deadline int) *rerun {
	p, inputs := waiver.Apply(q.History.Run.Program(), lifts)
	r := q.evaluate(q.ctx, p, deadline)
	if r == nil {
		return nil
	}
	r.inputs, r.unmet, r.unsafe = inputs, r.unmetIn(r.run), isUnsafe(r.run)
	if !includes(r.unmet, q.Goal) {
		return nil
	}
	return r
}

// evaluate runs the scenario with a program until some rounds after a deadline. It returns nil if that fails.
func (q *inquiry) evaluate(ctx context.Context, p *datalog.Program, deadline int) *rerun {
	given := q.History.Run
	if p.Transients != nil { // counted from the deadline, they also reject a wait that returns or is replaced
		p = p.WithEFF(deadline)
	}
	ev, err := eval.New(p, given.Nodes(), eval.Options{})
	if err != nil {
		return nil
	}
	r := &rerun{inquiry: q, spec: given.Spec, deadline: deadline}
	r.spec.Inputs = nil // those of p
	r.spec.EOT = deadline + max(shortestWatch, q.loop.Period)
	if q.Transient != nil {
		r.spec.EOT += q.Transient.Within
	}
	r.evaluator = ev.Slice(r.spec, q.Goal.Relation, p.Pre, p.Post, p.Never, p.Starving())
	r.run, err = r.evaluator.Run(meter.Counting(ctx, &r.work), r.spec, given.Scenario)
	if err != nil {
		return nil
	}
	return r
}

// passes resumes the run with a lift, and reports whether the wait ends.
func (r *rerun) passes(lift int) bool {
	q := r.inquiry
	ctx, cancel := meter.WithLimit(q.ctx, floodFactor*r.work+meter.Quantum)
	defer cancel()
	scenario := failure.NewScenario(slices.Concat(q.History.Run.Scenario, r.inputs[lift])...)
	var err error
	if r.run == nil {
		r.run, err = r.evaluator.Run(ctx, r.spec, scenario)
	} else {
		r.run, err = r.evaluator.Resume(ctx, r.run, scenario)
	}
	return err == nil && r.recovers(r.run)
}

// recovers reports whether the wait ends in a changed run.
func (r *rerun) recovers(run *eval.Run) bool {
	return r.isHealthy(run) && r.inquiry.endOfWait(run) >= r.deadline
}

// isHealthy reports whether a run violates neither the goal nor anything that the unchanged run satisfies.
func (r *rerun) isHealthy(run *eval.Run) bool {
	for _, f := range r.unmetIn(run) {
		if facts.Covers(r.inquiry.Goal, f) || !includes(r.unmet, f) {
			return false
		}
	}
	return r.unsafe || !isUnsafe(run)
}

// endOfWait returns the last round in which a run is at the goal, or 0. A run that only loses the
// precondition never is.
func (q *inquiry) endOfWait(run *eval.Run) int {
	time := run.EOT()
	for time > 0 && q.waitsAt(run, time) {
		time--
	}
	return time
}

func (r *rerun) unmetIn(run *eval.Run) []datalog.Fact {
	goal := facts.At(r.inquiry.Goal, run.EOT())
	return obligation.Terms{EOT: run.EOT(), EFF: r.deadline, Expected: []datalog.Fact{goal}}.Unmet(run)
}

func isUnsafe(run *eval.Run) bool {
	never := run.Program().Never
	for time := 1; never != datalog.NoRelation && time <= run.EOT(); time++ {
		if len(run.At(never, time)) > 0 {
			return true
		}
	}
	return len(run.Overflows()) > 0
}

func includes(list []datalog.Fact, tuple datalog.Fact) bool {
	return slices.ContainsFunc(list, func(f datalog.Fact) bool { return facts.Covers(tuple, f) })
}

// recovery is a confirmed wait, with the source tuples that lead from its lift to the goal.
type recovery struct {
	Wait
	route []datalog.Fact
}

// confirm returns the candidates with a lift that passes twice. The second test is later and longer,
// because values can outgrow a lift, and a wait can return.
func (q *inquiry) confirm(candidates []candidate) (list []recovery) {
	var lifts, later []waiver.Lift
	delay := laterTurns * q.Period
	for _, t := range slices.Concat(candidates...) {
		lifts = append(lifts, t.lift)
		later = append(later, t.lift.Later(delay))
	}
	deadline := q.stuck.deadline
	first := sync.OnceValue(func() *rerun { return q.newRerun(lifts, deadline) })
	second := sync.OnceValue(func() *rerun { return q.newRerun(later, deadline+delay+q.recoveryTime()) })
	passes := func(r func() *rerun, lift int) bool { return q.ctx.Err() == nil && r() != nil && r().passes(lift) }
	offset := 0
	for _, c := range candidates {
		for i, t := range c {
			if passes(first, offset+i) && !q.pads(t, first().run) && passes(second, offset+i) {
				list = append(list, q.recoveryOf(t, first().run))
				break
			}
		}
		offset += len(c)
	}
	return list
}

// recoveryOf describes a trial by an instance that its recovery uses, if there is one.
func (q *inquiry) recoveryOf(t trial, run *eval.Run) (r recovery) {
	h := q.historyOf(run)
	for _, f := range q.route(h, t.lift.Time) {
		if tuple, ok := h.Source(f); ok {
			r.route = append(r.route, tuple)
		}
	}
	used := slices.IndexFunc(t.instances, func(w Wait) bool { return includes(r.route, w.Head) })
	r.Wait = t.instances[max(used, 0)]
	r.Test, r.Lift = t.test, t.lift
	return r
}

func (q *inquiry) historyOf(run *eval.Run) *facts.History {
	return facts.NewHistory(q.ctx, run, facts.NewSchema(run.Program()))
}
