package support

import (
	"context"
	"slices"

	"molly/eval"
	"molly/failure"
)

// maxSingleFaults limits the concrete runs of [singleFaultCut].
const maxSingleFaults = 200

// singleFaultCut searches for a cut of one fault with concrete runs. No cut can be smaller, so the
// result is exact although the search is not exhaustive.
func singleFaultCut(ctx context.Context, run *eval.Run, goal Goal, pre []Precondition) (Cut, bool) {
	tried := map[failure.Fault]bool{}
	for _, f := range slices.Concat(messageFaults(run), nearbyFaults(run)) {
		if len(tried) == maxSingleFaults || ctx.Err() != nil {
			break
		}
		scenario := failure.NewScenario(append(slices.Clone(run.Scenario), f)...)
		if tried[f] || scenario.Admissible(run.Spec, run.Nodes()) != nil {
			continue
		}
		tried[f] = true
		other, err := run.Evaluator.Run(ctx, run.Spec, scenario)
		if err != nil || goal.Holds(other) {
			continue
		}
		if pre == nil || slices.ContainsFunc(pre, func(p Precondition) bool { return p.Violated(other) }) {
			return Cut{Faults: []failure.Fault{f}, Run: other}, true
		}
	}
	return Cut{}, false
}

// messageFaults lists the faults that lose a message of a run. Crashes come first, because they also
// prevent its retransmissions.
func messageFaults(run *eval.Run) []failure.Fault {
	var crashes, losses []failure.Fault
	for _, m := range run.Messages() {
		if !m.Arrived || m.From == m.To {
			continue
		}
		name := run.Program().MessageName(m.Relation, m.From, m.Args)
		crashes = append(crashes, failure.CrashAt(m.From.Text(), min(m.Sent, run.Spec.LastCrash())))
		losses = append(losses, transmission(m), failure.LoseMessage(name, m.Sent))
	}
	return append(crashes, losses...)
}
