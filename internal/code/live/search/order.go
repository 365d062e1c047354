package search

import (
	"context"
	"slices"

	"molly/internal/code/live"
)

// maxOrderRuns bounds the replays of learnOrder.
const maxOrderRuns = 24

// learnOrder returns a run with the violation of the best trace in which the nodes handled messages
// in the order of delivery, or nil. A search delivers messages at once to provoke races between
// handlers, so its trace does not show which handler won. learnOrder reorders the arrivals before
// the first output that a replay does not repeat, and keeps each change that repeats more.
func (r *reducer) learnOrder() *live.Trace {
	t, c := r.best, r.best.Config
	// The replays run one handler at a time, so they are slow, and prevent data races.
	if !c.Processes() || !r.maySpeculate(t, live.Ordered) || len(t.Inputs) >= longTrace || mayBeDataRace(t) {
		return nil
	}
	c.Settle = candidateSettle(t)
	candidates, repeated := []live.Script{t.Script(t.Inputs)}, -1
	for run := 0; run < maxOrderRuns && len(candidates) > 0; run++ {
		r.say("finding the order of handlers: replay %d of at most %d", run+1, maxOrderRuns)
		script := candidates[0]
		candidates = candidates[1:]
		replay, err := r.replay(r.ctx, c, t.Inputs, script)
		if err != nil {
			r.err = context.Cause(r.ctx) // the order is optional, so other errors only end this search
			break
		}
		r.failure.Runs++
		switch at := t.Divergence(replay); {
		case at == len(t.Events) && run == 0:
			return nil
		case reproduces(t, replay) && slices.Equal(t.Violation.Inputs, replay.Violation.Inputs) &&
			slices.Equal(t.WitnessNodes(), replay.WitnessNodes()):
			return r.confirm(replay, live.Ordered)
		case at > repeated && at < len(t.Events):
			candidates, repeated = script.Reorderings(t.Events[at]), at
		}
	}
	return nil
}

// mayBeDataRace reports a crash that the language runtime or the kernel has detected, as they do if
// two handlers change the same memory at once.
func mayBeDataRace(t *live.Trace) bool { return t.Violation.Exit != nil && t.Violation.Exit.Runtime }
