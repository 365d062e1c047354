package search

import (
	"context"
	"slices"

	"molly/internal/live"
)

// maxOrderRuns bounds the replays of learnOrder.
const maxOrderRuns = 24

// learnOrder returns a run with the violation of t in which the nodes handled messages in the order
// of delivery, or t if it finds none. A search delivers messages at once to provoke races between
// handlers, so its trace does not show which handler won. learnOrder reorders the arrivals before
// the first output that a replay does not repeat, and keeps each change that repeats more.
func (e *Engine) learnOrder(ctx context.Context, t *live.Trace) *live.Trace {
	c := t.Config
	// Each replay of a late violation takes all of Settle, and its cause is a timer, not a race.
	if e.Replays == 0 || t.Violation.Late || !c.Processes() || !slices.Contains(e.modes(c), live.Ordered) {
		return t
	}
	c.Settle = candidateSettle(t)
	candidates, repeated := []live.Script{t.Script(t.Inputs)}, -1
	for run := 0; run < maxOrderRuns && len(candidates) > 0; run++ {
		e.say("finding the order of handlers: replay %d", run+1)
		script := candidates[0]
		candidates = candidates[1:]
		replay, err := e.replay(ctx, c, t.Inputs, script)
		if err != nil {
			break // the measurement of t reports a persistent error
		}
		switch at := t.Divergence(replay); {
		case at == len(t.Events) && run == 0:
			t.Repeatable = reproduces(t, replay)
			return t
		case reproduces(t, replay) && slices.Equal(t.Violation.Inputs, replay.Violation.Inputs) &&
			slices.Equal(t.Violation.Nodes, replay.Violation.Nodes):
			return withSettle(replay, t.Config.Settle)
		case at > repeated && at < len(t.Events):
			candidates, repeated = script.Reorderings(t.Events[at]), at
		}
	}
	return t
}
