package decide

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/spec/obligation"
	"molly/verify"
)

// A stuck run violates its invariant at almost every EOT, and a search reports the first that it tries. That
// can be long before the run goes wrong, or long afterwards. This file ends the run at its turn: the time
// by which the violation has cleared for the last time, and the protocol has done all that it will.

// maxRefits limits how often the solver may answer new bounds with a run whose turn is later still.
const maxRefits = 3

// isStuck reports whether the counterexample has a lasting violation, and an EOT that is Molly's choice.
func (m minimizer) isStuck() bool { return m.problem.OpenEOT && m.known.lasts > 0 && !m.known.loops }

// cutAtTurn removes a long steady end from a stuck counterexample. A proof attempt can have waited for
// thousands of rounds, which the solver would have to search, and the cause to explain.
func (m minimizer) cutAtTurn(ctx context.Context, v *verify.Verdict) *verify.Verdict {
	const tolerated = 2 * modestRounds
	run := Run{Spec: v.Spec, Faults: v.Findings[0].Scenario}
	if !m.isStuck() || v.Spec.EOT <= m.earliestEnd(run)+tolerated {
		return v
	}
	turn := m.turnOf(ctx, run, 0)
	if turn == 0 || v.Spec.EOT <= turn+tolerated {
		return v
	}
	run.Spec.EOT = turn
	shorter, _ := m.problem.replay(ctx, run.Spec, run.Faults) // the whole run has the same error
	if shorter == nil {
		return v
	}
	shorter.Strategy = v.Strategy
	return shorter
}

// extendedToTurn lengthens a stuck counterexample until its turn, and that of the fixed program, which may be nil.
// In a shorter run, all may seem well, or the cause could blame a message that is merely on its way.
func (m minimizer) extendedToTurn(ctx context.Context, v *verify.Verdict, fix *datalog.Program) *verify.Verdict {
	for refits := 0; refits < maxRefits && m.isStuck(); refits++ {
		run := Run{Spec: v.Spec, Faults: v.Findings[0].Scenario}
		eot := m.turnOf(ctx, run, m.settledIn(ctx, fix, run))
		if eot <= v.Spec.EOT {
			break
		}
		v = m.lengthened(ctx, v, eot)
		m.known.lastsUntil(v.Spec.EOT)
		if slices.Equal(v.Findings[0].Scenario, run.Faults) {
			break
		}
	}
	return v
}

// earliestEnd returns the least EOT that admits the faults of a run.
func (m minimizer) earliestEnd(run Run) int {
	return max(run.Spec.EFF+m.problem.within, lastEvent(run.Faults)+1)
}

// settledIn returns the time by which a fixed program has done all that it will in a run, and has recovered.
// It returns 0 without such a program.
func (m minimizer) settledIn(ctx context.Context, fix *datalog.Program, run Run) int {
	if fix == nil {
		return 0
	}
	fixed := m.problem.variant(fix)
	time := recoveringUntil(ctx, fixed.Problem, run.Spec, run.Faults)
	// The replay on the fix reports an error in it.
	if failing, _ := fixed.replay(ctx, run.Spec, run.Faults); failing != nil {
		later, _ := newFindings(fixed).pursue(ctx, fixed.violationOf(failing))
		time = max(time, later.Clears)
	}
	return time
}

// turnOf returns the first time from a given one at which a run is past its turn and has a violation. It returns
// 0 if the run cannot be followed.
func (m minimizer) turnOf(ctx context.Context, run Run, from int) int {
	subject, err := m.problem.subject(run)
	if err != nil {
		return 0
	}
	longer, steady, err := obligation.Settle(ctx, subject)
	if err != nil {
		return 0
	}
	turn := max(from, m.earliestEnd(run), longer.Onset(steady))
	turn = max(turn, recoveringUntil(ctx, m.problem.Problem, run.Spec, run.Faults))
	turn = max(turn, countingUntil(ctx, longer.Run, steady))
	if ctx.Err() != nil {
		return 0
	}
	// The violation can come and go. Beyond the longer run, the replay decides.
	return max(turn, longer.FirstFrom(turn))
}

// countingUntil returns the last time at which the integers of a run change in a new way. It ignores those that
// still do so after the run is steady, because they never stop.
func countingUntil(ctx context.Context, run *eval.Run, steady int) (last int) {
	for id := range datalog.RelID(len(run.Program().Relations)) {
		counters := map[string]*novelty{}
		for time := 1; time < run.EOT() && ctx.Err() == nil; time++ {
			values := integersByKey(ctx, run, id, time)
			for key := range values {
				if counters[key] == nil {
					counters[key] = &novelty{}
				}
			}
			for key, counter := range counters {
				counter.observe(time, values[key])
			}
		}
		for _, counter := range counters {
			if counter.last <= steady {
				last = max(last, counter.last)
			}
		}
	}
	return last
}

// integersByKey identifies the tuples of a relation in one round. It groups them by the values that are no
// integers, so that one node's counter does not hide that another's has stopped.
func integersByKey(ctx context.Context, run *eval.Run, id datalog.RelID, time int) map[string]string {
	groups := map[string][]eval.FactID{}
	for _, f := range userTuples(run, id, time) {
		key := datalog.FormatTuple("", slices.DeleteFunc(run.Args(f), isInteger))
		groups[key] = append(groups[key], f)
	}
	values := make(map[string]string, len(groups))
	for key, group := range groups {
		values[key] = identify(ctx, run, group, true)
	}
	return values
}
