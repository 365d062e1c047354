package search

import (
	"context"
	"errors"
	"fmt"

	"molly/internal/code/live"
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

// slowStart returns the error of a start that the machine's load may have delayed, or nil.
func slowStart(err error, c live.Config) *live.NodeError {
	if failure, ok := errors.AsType[*live.NodeError](err); ok && failure.SlowStart && !c.Exact() {
		return failure
	}
	return nil
}

// IsSlowStart reports whether an error is a start that the machine's load may have delayed.
func IsSlowStart(err error, c live.Config) bool { return slowStart(err, c) != nil }

// restart repeats a run of a search after a slow start. If the program is known to start, the run is
// at worst inconclusive. Otherwise it probably does not speak the protocol, which the user should
// learn at once, unless the campaign is to keep going.
func (e *Engine) restart(
	ctx context.Context, c live.Config, inputs []live.Input, slow *live.NodeError, started, keepGoing bool,
) (*live.Trace, error) {
	for attempt := 1; ; attempt++ {
		started = started || slow.Started
		switch {
		case attempt == startAttempts && started:
			return unstarted(c, inputs, slow), nil
		case attempt == startAttempts, !started && !keepGoing:
			return nil, slow
		}
		e.say("retrying after a slow start")
		t, err := e.execute(ctx, c, inputs, nil)
		if slow = slowStart(err, c); slow == nil {
			return t, err
		}
	}
}

// unstarted returns the inconclusive trace of a run whose nodes did not start in time.
func unstarted(c live.Config, inputs []live.Input, slow *live.NodeError) *live.Trace {
	c.Tap = live.Tap{}
	return &live.Trace{Config: c, Inputs: inputs, Gap: fmt.Sprintf("%s\nhint: the program has started before, "+
		"but not in the last %d attempts: raise --init-timeout, or use a less loaded machine", slow.Text, startAttempts)}
}
