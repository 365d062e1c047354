package replay

import (
	"context"
	"math/rand/v2"

	"molly/explore/schedule"
	"molly/node"
	"molly/node/trace"
)

// These bound the retries of one trace.
const (
	maxRetries        = 100
	retryEvents       = 50_000
	remoteRetryEvents = 3_000
)

// retry looks for the recorded violation near an execution that has diverged, because any change
// to the code, even an unrelated one, can change a schedule or a random choice. Each retry follows
// the trace under another seed and also delivers pending messages at random. It adds no timers and
// no faults, so it stays within the assumptions of the recorded run.
func (r *Result) retry(ctx context.Context, s *node.System) error {
	steps, err := schedule.OfTrace(r.Trace)
	if err != nil {
		return err
	}
	budget := retryEvents
	if s.Remote {
		budget = remoteRetryEvents
	}
	for ; r.Retries < maxRetries && budget > 0 && r.Violation == nil; r.Retries++ {
		w := node.NewWorld(s)
		vary(ctx, w, steps, uint64(r.Retries+1))
		v := w.Violation()
		if v != nil && w.Err() == nil && v.Fingerprint == r.recorded().Fingerprint {
			r.Violation, r.At, r.Now = v, r.Trace.Violation().N, trace.Of(w, r.Trace.Header)
		}
		for _, e := range w.Events() {
			budget -= 1 + len(e.Suffix)
		}
		w.Close()
	}
	return context.Cause(ctx)
}

func vary(ctx context.Context, w *node.World, steps []schedule.Step, seed uint64) {
	random := rand.New(rand.NewPCG(seed, 0))
	running := func() bool { return ctx.Err() == nil && w.Violation() == nil && w.Err() == nil }
	deliver := func() bool {
		var messages []node.ID
		for _, it := range w.Enabled(nil) {
			if !it.Timer {
				messages = append(messages, it.ID)
			}
		}
		if len(messages) == 0 {
			return false
		}
		_, err := w.Do(node.Action{Kind: node.Deliver, Item: messages[random.IntN(len(messages))]})
		return err == nil
	}
	matcher, eagerness := schedule.Matcher{Levels: schedule.Levels()}, int(seed%3)
	for i := 0; i < len(steps) && running(); i++ {
		step := steps[i]
		if step.Action.Kind == node.Start && seed%4 != 0 {
			step.Action.Seed = node.Combine(step.Action.Seed, seed)
		}
		if done := matcher.Do(w, &step); running() && eagerness > 0 && (!done || random.IntN(8) < eagerness-1) {
			deliver()
		}
	}
	for range steps {
		if !running() || !deliver() {
			return
		}
	}
}
