package search

import (
	"context"
	"time"

	"molly/internal/code/live"
)

// checkWithoutRereading finds out whether time or the repeated final reads have made the nodes
// converge. It replays a passing run with Config.Quiet, and returns that replay instead of t unless it
// passes too. In real time, such a replay takes all of Settle, so a campaign has only one: after its
// last run, for the run that was the slowest to converge.
func (e *Engine) checkWithoutRereading(
	ctx context.Context, t *live.Trace, last bool, r *Result,
) (*live.Trace, error) {
	if t.Violation != nil || t.Gap != "" {
		return t, nil
	}
	if t.Stats.Rereading > 0 && (r.slowest == nil || t.Stats.Rereading > r.slowest.Stats.Rereading) {
		r.slowest = t
	}
	slowest := r.slowest
	if slowest == nil || (!last && !t.Config.Exact()) {
		return t, nil
	}
	r.slowest = nil
	c := slowest.Config
	c.Quiet = true
	// Nodes whose reads still change get more than Settle, and they must not get less now.
	c.Settle = max(c.Settle, 2*slowest.Stats.Rereading, time.Second)
	e.say("seed %d again, without repeated reads", c.Seed)
	replay, err := e.replay(ctx, c, slowest.Inputs, nil)
	if slow := slowStart(err, c); slow != nil {
		return unstarted(c, slowest.Inputs, slow), nil
	}
	if err != nil || replay.Violation != nil || replay.Gap != "" {
		return replay, err
	}
	return t, nil
}
