package search

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"

	"molly/internal/code/live"
)

const (
	maxRepeats = 8
	// confirmations is the number of replays within which a candidate must fail again.
	confirmations = 4
)

// repeats returns how many runs miss a failure with a probability of at most 5%.
func repeats(rate live.Rate) int {
	miss := 1 - float64(rate.Reproduced)/float64(rate.Replays)
	return min(max(1, int(math.Ceil(math.Log(0.05)/math.Log(miss)))), maxRepeats)
}

// A reducer tests candidates, and keeps the smallest one that has failed again.
type reducer struct {
	*Engine
	ctx     context.Context
	failure *Failure // has the trace from before this reduction, and counts the runs
	best    *live.Trace
	earlier []*live.Trace  // the predecessors of best
	exit    *live.Exit     // the crash that a candidate must have, or nil
	rate    live.Rate      // of the mode that delta debugging uses
	tried   map[string]int // runs, by candidate and mode
	flaky   bool           // a candidate has failed and then passed
	broken  bool           // a run has ended with a live.NodeError
	err     error

	work     uint64 // of all candidates
	credit   int64  // the work that variants may still use; negative after an expensive one
	variants uint64 // drawn so far
}

func (e *Engine) newReducer(ctx context.Context, f *Failure, t *live.Trace) *reducer {
	return &reducer{
		Engine: e, ctx: ctx, failure: f, best: t, exit: t.Violation.Exit, tried: map[string]int{},
	}
}

// attempt gives a candidate a number of runs, including earlier ones. If it fails and that is
// confirmed, it becomes the best trace.
func (r *reducer) attempt(inputs []live.Input, mode live.Mode, runs int) bool {
	key := []byte(mode)
	for _, in := range inputs {
		key = fmt.Appendln(key, in.ID, in.At, in.Until, in.Node, in.From, in.To, in.Aim)
	}
	for r.err == nil && r.tried[string(key)] < runs {
		r.tried[string(key)]++
		t := r.run(inputs, mode, r.script(inputs, mode))
		if t != nil && mode != live.Exact {
			t = r.confirmUsed(t, mode)
		}
		if t != nil {
			r.adopt(t)
			return true
		}
	}
	return false
}

// confirmUsed is confirm, first without the inputs that follow a crash. A race may need those as
// further chances.
func (r *reducer) confirmUsed(t *live.Trace, mode live.Mode) *live.Trace {
	if used := t.WithoutUnused(); used != nil {
		if replay := r.confirm(used, mode); replay != nil {
			return replay
		}
	}
	return r.confirm(t, mode)
}

// confirm replays a failing run in alternating modes, beginning with its own. It returns the first
// replay that fails, or nil if the failure was luck.
func (r *reducer) confirm(t *live.Trace, mode live.Mode) *live.Trace {
	modes := r.modes(t.Config)
	if mayBeDataRace(t) { // an ordered replay would prevent it
		modes = []live.Mode{mode}
	}
	first := slices.Index(modes, mode)
	for i := range confirmations {
		mode := modes[(first+i)%len(modes)]
		var script live.Script
		if mode == live.Ordered {
			script = t.UnstretchedScript(t.Inputs)
		}
		if replay := r.run(t.Inputs, mode, script); replay != nil {
			return replay
		}
		r.flaky = true
	}
	return nil
}

func (r *reducer) adopt(t *live.Trace) {
	r.earlier = append(r.earlier, r.best)
	r.best = t
	r.announce()
}

// goBack discards the best trace. It reports false if that is the original.
func (r *reducer) goBack() bool {
	last := len(r.earlier) - 1
	if last < 0 {
		return false
	}
	r.best, r.earlier = r.earlier[last], r.earlier[:last]
	r.announce()
	return true
}

func (r *reducer) announce() {
	if r.Reduced != nil {
		f := *r.failure
		f.salvage(r.best)
		r.Reduced(&f)
	}
}

// script returns the order for a subsequence of the best trace, or nil if the mode needs none.
func (r *reducer) script(inputs []live.Input, mode live.Mode) live.Script {
	if mode != live.Ordered {
		return nil
	}
	script := r.best.UnstretchedScript(inputs)
	if !r.Peek {
		return script
	}
	peeked, runs, err := live.Peek(r.ctx, r.Open, r.best.Config, inputs, script)
	r.failure.Runs += runs
	if err != nil {
		return script // its run reports a persistent error
	}
	return peeked
}

// run returns the trace of a run if it has the violation, or nil.
func (r *reducer) run(inputs []live.Input, mode live.Mode, script live.Script) *live.Trace {
	if r.err != nil {
		return nil
	}
	r.say("minimizing (%s): %d inputs left after %d runs", mode, len(r.best.Inputs), r.failure.Runs)
	c := r.best.Config
	if c.Stalls && c.Settle < r.failure.Config.Settle { // a stalled node costs several timeouts
		c.RequestTimeout, c.Patience = min(c.RequestTimeout, c.Settle), 0
	}
	t, err := r.replay(r.ctx, c, inputs, script)
	if errors.As(err, new(*live.NodeError)) {
		r.broken = true // a different problem, which other candidates may not have
		return nil
	}
	if err != nil {
		r.err = err
		return nil
	}
	t.Config.RequestTimeout, t.Config.Patience = r.best.Config.RequestTimeout, r.best.Config.Patience
	r.failure.Runs++
	r.work += t.Stats.Work
	if reproduces(r.best, t) && (r.exit == nil || r.exit.Matches(t.Violation.Exit)) {
		return t
	}
	return nil
}
