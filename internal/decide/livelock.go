package decide

import (
	"context"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/spec/obligation"
	"molly/internal/spec/steady"
	"molly/verify"
)

// withRepetition lengthens the counterexample of a livelock until its loop is visible. It keeps the shorter
// run if the solver does not soon confirm the longer one.
func (m minimizer) withRepetition(ctx context.Context, v *verify.Verdict) *verify.Verdict {
	if !m.isStuck() {
		return v
	}
	ctx, cancel := m.budget.refining(ctx)
	defer cancel()
	loop := m.problem.finalLoop(ctx, v)
	turns := 2
	if !m.known.repeats {
		turns = 3 // two turns do not show how a number grows
	}
	eot := loop.From + turns*loop.Period
	if loop.Period <= 1 || eot <= v.Spec.EOT {
		return v
	}
	known := obligation.Future{Lasts: m.known.lasts, Repeats: m.known.repeats}
	longer := m.lengthened(ctx, v, eot)
	knowsLess := longer.Complete != v.Complete || len(longer.Properties) < len(v.Properties)
	if longer == v || knowsLess {
		m.known.noteFuture(known) // the solver may have followed other runs
		return v
	}
	m.known.lastsUntil(longer.Spec.EOT)
	return longer
}

// finalLoop continues a counterexample, and returns the loop that follows its last event. Integers do not
// count, nor does the state that cannot affect recovery. The period is 0 if no loop is found.
func (s *setup) finalLoop(ctx context.Context, v *verify.Verdict) steady.Cycle {
	faults := v.Findings[0].Scenario
	r, err := s.prepare(v.Spec, faults)
	if err != nil {
		return steady.Cycle{}
	}
	r.evaluator = obligation.Slice(r.evaluator, v.Spec)
	r.spec.EOT *= 4 // the counterexample has about one turn
	run, err := r.watch(ctx)
	if err != nil {
		return steady.Cycle{}
	}
	loop := periodicEnd(abstractStates(ctx, run))
	loop.From = max(loop.From, lastEvent(faults)+1)
	return loop
}

// abstractStates numbers the rounds of a run, so that those which differ only in integers are equal. It omits
// the last round, in which alone the invariant may be derived. It returns nil if the context ends.
func abstractStates(ctx context.Context, run *eval.Run) (states []int) {
	numbers := map[string]int{}
	for time := 1; time < run.EOT(); time++ {
		var state strings.Builder
		for id := range datalog.RelID(len(run.Program().Relations)) {
			state.WriteString(identify(ctx, run, userTuples(run, id, time), false) + "\n")
		}
		if ctx.Err() != nil {
			return nil
		}
		if numbers[state.String()] == 0 {
			numbers[state.String()] = len(numbers) + 1
		}
		states = append(states, numbers[state.String()])
	}
	return states
}

// periodicEnd returns the shortest period of the second half of some states, and the round in which it begins.
func periodicEnd(states []int) steady.Cycle {
	from := len(states) / 2
	for period := 1; from+2*period <= len(states); period++ {
		if !slices.Equal(states[from:len(states)-period], states[from+period:]) {
			continue
		}
		for from > 0 && states[from-1] == states[from-1+period] {
			from--
		}
		return steady.Cycle{From: from + 1, Period: period}
	}
	return steady.Cycle{}
}
