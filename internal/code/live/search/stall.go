package search

import (
	"cmp"
	"context"

	"molly/internal/code/live"
)

// stallReplays is the number of replays of a stall in each mode, and the number of all replays that
// must stall too.
const stallReplays = 2

// ConfirmStall replays an inconclusive run. It returns a failing trace if a node stalls again or
// another violation occurs, and otherwise t, also after an error.
func (e *Engine) ConfirmStall(ctx context.Context, t *live.Trace) (*live.Trace, error) {
	suspect := *t
	suspect.Config.Stalls = true
	suspect.Gap, suspect.Stall = "", nil
	suspect.Violation = cmp.Or(t.Stall, &live.Violation{Kind: live.NoProgress}) // a file has no Stall
	if t.Stall != nil {
		suspect.Config.Linger = t.Stall.Late
	}
	m, err := e.measure(ctx, &suspect, stallReplays)
	stalls := 0
	for _, rate := range m.Rates {
		stalls += rate.Reproduced
	}
	recurs := stalls >= stallReplays || (stalls > 0 && t.Config.Exact())
	switch {
	case recurs && t.Stall != nil:
		return &suspect, nil
	case recurs:
		return m.Same, nil
	case m.Other != nil:
		return m.Other, nil
	}
	return t, err
}
