package search

import (
	"context"
	"errors"

	"molly/internal/live"
)

// startAttempts is how often a replay is tried if a node misses Config.InitTimeout.
const startAttempts = 3

// replay runs recorded inputs. The program has started before, so a slow start is probably caused
// by the machine's load, and is retried.
func (e *Engine) replay(
	ctx context.Context, c live.Config, inputs []live.Input, script live.Script,
) (t *live.Trace, err error) {
	for range startAttempts {
		t, err = e.execute(ctx, c, inputs, script)
		if failure, ok := errors.AsType[*live.NodeError](err); !ok || !failure.SlowStart {
			break
		}
		e.say("retrying after a slow start")
	}
	return t, err
}
