package search

import (
	"cmp"
	"context"
	"time"

	"molly/internal/base/within"
	"molly/internal/code/live"
)

// Minimality states what is known about the size of a failing sequence.
type Minimality string

// The outcomes of minimization.
const (
	NotMinimized  Minimality = "not-minimized"  // skipped, interrupted or not confirmed
	NotReplayable Minimality = "not-replayable" // no replay of the original trace failed
	OneMinimal    Minimality = "1-minimal"      // no run without one of the inputs failed repeatably
	Minimal       Minimality = "minimal"        // no proper subsequence fails in an exact replay
)

// Failure is a failing trace, with its reproduction rates.
type Failure struct {
	*live.Trace
	Original   int // inputs before minimization
	Lost       int // values that were lost before minimization
	Runs       int // spent on minimization and measurement
	Minimality Minimality
	// Unconfirmed marks the result of an unfinished minimization that has only failed with a shorter
	// settle time than its configuration has. It does not replace the original trace.
	Unconfirmed bool
}

// Unminimized returns a failing trace as it was found.
func Unminimized(t *live.Trace) *Failure {
	f := &Failure{Trace: t, Original: len(t.Inputs), Minimality: NotMinimized}
	if t.Violation != nil { // an inconclusive run has none
		f.Lost = t.Violation.Lost
	}
	return f
}

const (
	// quickSettle replaces Config.Settle for candidates, each of which would wait for all of it.
	quickSettle = time.Second
	// maxExhaustive is the longest sequence all of whose subsequences are tried.
	maxExhaustive = 6
)

// Minimize finds a minimal causal sequence by delta debugging. After an error, the failure has the
// smallest trace that has failed.
func (e *Engine) Minimize(ctx context.Context, t *live.Trace) (*Failure, error) {
	f := Unminimized(t)
	if candidateSettle(t) != t.Config.Settle {
		// A slow retry looks like a loss within quickSettle. If the result then does not hold up,
		// start again with the full time.
		if err := e.minimize(ctx, f, quickSettle); err != nil || f.Minimality != NotMinimized {
			return f, err
		}
	}
	return f, e.minimize(ctx, f, t.Config.Settle)
}

func candidateSettle(t *live.Trace) time.Duration {
	dependsOnSettle := t.Violation.Transient || t.Violation.Kind == live.NoProgress
	if dependsOnSettle && !t.Violation.Late && !t.Config.Exact() {
		return min(t.Config.Settle, quickSettle)
	}
	return t.Config.Settle
}

// Assess measures the reproduction rates of a failing trace, and keeps all of its inputs.
func (e *Engine) Assess(ctx context.Context, t *live.Trace) (*Failure, error) {
	f := Unminimized(t)
	r := e.newReducer(ctx, f, t)
	r.exit = nil
	m := r.measureTrace(t, r.Replays)
	if r.err != nil {
		return f, r.err
	}
	f.Trace = m.witness(r.best, t.Config.Settle)
	if m.Same == nil {
		f.Minimality = NotReplayable
	}
	return f, nil
}

// salvage keeps the best candidate of a minimization that ends early.
func (f *Failure) salvage(best *live.Trace) {
	if len(best.Inputs) < len(f.Inputs) {
		f.Unconfirmed = best.Config.Settle != f.Config.Settle
		f.Trace = withSettle(best, f.Config.Settle)
	}
}

// witness returns the trace to report for a candidate that was measured with a settle time. If the
// candidate was recorded with a shorter time or is a prefix of a run, that is
// a failing replay in the best mode.
func (m *Measurement) witness(candidate *live.Trace, settle time.Duration) *live.Trace {
	t := withSettle(candidate, settle)
	incomplete := candidate.IsPrefix || settle != candidate.Config.Settle
	if replay := m.failing[m.Rates[0].Mode]; replay != nil && incomplete {
		replay.Config, replay.Expected = t.Config, t.Expected
		t = replay
	}
	t.Rates = m.Rates
	return t
}

func withSettle(t *live.Trace, settle time.Duration) *live.Trace {
	changed := *t
	changed.Config.Settle = settle
	return &changed
}

// minimize reduces a failure with candidates that have a settle time, cheapest reductions first.
func (e *Engine) minimize(ctx context.Context, f *Failure, settle time.Duration) error {
	r := e.newReducer(ctx, f, withSettle(f.Trace, settle))
	r.dropTrailing()
	r.tryExcerpts()
	r.dropTrailing()
	m := r.sample()
	for r.err == nil && m.Same == nil && r.goBack() {
		m = r.sample()
	}
	switch {
	case r.err != nil:
	case m.Same == nil:
		f.Trace, f.Minimality = m.witness(r.best, f.Config.Settle), NotReplayable
	default:
		if len(r.earlier) == 0 && settle == f.Config.Settle {
			f.Trace = m.witness(r.best, settle)
		}
		r.conclude(r.shrink(m))
	}
	if r.err != nil {
		f.salvage(r.best)
	}
	return r.err
}

// dropTrailing removes the inputs after a crash or the last witness, without a replay. A replay of a long
// trace can take minutes, and may miss a race. An exact one does neither, so delta debugging makes that cut.
func (r *reducer) dropTrailing() {
	if r.best.Config.Exact() {
		return
	}
	shortest := cmp.Or(r.best.WithoutUnused(), r.best)
	// The checker may find an earlier anomaly in a prefix, so that more inputs trail.
	for r.ctx.Err() == nil {
		prefix, _ := within.Context(r.ctx, shortest.Prefix)
		if prefix == nil || !reproduces(r.best, prefix) {
			break
		}
		shortest = prefix
	}
	if shortest != r.best {
		r.adopt(shortest)
	}
}

// shrink removes inputs in each mode that has reproduced the failure.
func (r *reducer) shrink(m Measurement) Minimality {
	r.exit = m.exit
	for _, rate := range m.cheapestFirst() {
		for size := -1; size != len(r.best.Inputs); {
			r.reduce(rate)
			size = len(r.best.Inputs)
			r.tryExcerpts()
		}
	}
	if r.best.Config.Exact() && len(r.best.Inputs) <= maxExhaustive {
		r.exhaust()
		return Minimal
	}
	return OneMinimal
}

// conclude measures the result with the full settle time. Even a confirmed candidate may have failed
// by luck, so it goes back until one reproduces.
func (r *reducer) conclude(minimality Minimality) {
	f := r.failure
	for {
		m := r.assess(f.Config.Settle)
		if r.err != nil {
			return
		}
		if m.Same != nil {
			f.Trace, f.Minimality = m.witness(r.best, f.Config.Settle), minimality
			return
		}
		onlySlow := r.best.Config.Settle != f.Config.Settle && !r.flaky
		if onlySlow {
			return
		}
		if !r.goBack() {
			if f.Rates == nil {
				f.Trace, f.Minimality = m.witness(r.best, f.Config.Settle), NotReplayable
			}
			return
		}
		minimality = NotMinimized
	}
}

// sample measures the best trace. A small sample suffices unless it shows flakiness.
func (r *reducer) sample() Measurement {
	if m := r.measureTrace(r.best, (r.Replays+1)/2); r.err != nil || m.reliable() {
		return m
	}
	return r.assess(r.best.Config.Settle)
}

// assess measures the best trace with a settle time. If no mode is reliable, it looks for an order
// of handlers that reproduces the failure more often.
func (r *reducer) assess(settle time.Duration) Measurement {
	m := r.measureTrace(withSettle(r.best, settle), r.Replays)
	if r.err != nil || m.reliable() {
		return m
	}
	ordered := r.learnOrder()
	if ordered == nil {
		return m
	}
	learned := r.measureTrace(withSettle(ordered, settle), r.Replays)
	if r.err != nil || learned.Rates[0].Reproduced <= m.Rates[0].Reproduced {
		return m
	}
	r.best = ordered
	return learned
}

// measureTrace counts the runs of a measurement. The result is only valid if r.err is nil.
func (r *reducer) measureTrace(t *live.Trace, replays int) (m Measurement) {
	if r.err != nil {
		return m
	}
	m, r.err = r.measure(r.ctx, t, replays)
	if r.err == nil {
		r.failure.Runs += len(m.Rates) * m.Rates[0].Replays
	}
	return m
}
