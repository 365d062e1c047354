package search

import (
	"context"

	"molly/internal/code/live"
)

// execute is live.Run with a result that does not depend on other runs. Concurrent runs, and the idle
// memory of earlier ones, may take the memory that a run needs, so a run that lacks it is repeated alone.
func (e *Engine) execute(
	ctx context.Context, c live.Config, inputs []live.Input, script live.Script,
) (*live.Trace, error) {
	if e.FreeIdleMemory == nil {
		return live.Run(ctx, e.Open, c, inputs, script)
	}
	if !c.Tap.Active() { // a tap must not see two attempts
		e.running.RLock()
		t, err := live.Run(ctx, e.Open, c, inputs, script)
		e.running.RUnlock()
		if err != nil || !t.Stats.OutOfMemory {
			return t, err
		}
	}
	e.running.Lock()
	defer e.running.Unlock()
	e.FreeIdleMemory()
	return live.Run(ctx, e.Open, c, inputs, script)
}
