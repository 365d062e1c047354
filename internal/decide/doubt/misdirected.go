package doubt

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/runs/random"
	"molly/verify"
)

// messageRuns is the number of random runs that test the receivers of a proved program. A wrong name usually
// shows in the first.
const messageRuns = 8

// misdirected warns about a message to a name that is no node. A bounded search reports those itself, but a proof
// drops them silently. An exact search would cost every proof an evaluation of all runs, so this samples some.
func (c *passChecks) misdirected(ctx context.Context, work meter.Work) []verify.Warning {
	if !slices.ContainsFunc(c.source.Rules, func(r datalog.Rule) bool { return r.Timing == datalog.Asynchronous }) {
		return nil
	}
	ctx, cancel := meter.WithLimit(ctx, work)
	defer cancel()
	simulator, err := random.New(ctx, c.source, c.options(), c.runs.Spec.EOT)
	if err != nil {
		return nil // the proof has excluded errors, so this is a limit
	}
	for range messageRuns {
		run, err := simulator.Next(ctx)
		if err != nil {
			break
		}
		if list := verify.Misdirected(run.Lineage); list != nil {
			return list
		}
	}
	return nil
}
