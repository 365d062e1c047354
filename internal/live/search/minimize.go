package search

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"math/bits"
	"slices"
	"time"

	"molly/explore/reduce"
	"molly/internal/live"
)

// Minimality states what is known about the size of a failing sequence.
type Minimality string

// The outcomes of minimization.
const (
	NotMinimized  Minimality = "not-minimized"  // skipped, interrupted or not confirmed
	NotReplayable Minimality = "not-replayable" // no replay of the original trace failed
	OneMinimal    Minimality = "1-minimal"      // no run without one of the inputs failed
	Minimal       Minimality = "minimal"        // no proper subsequence fails in an exact replay
)

// Failure is a failing trace, with its reproduction rates.
type Failure struct {
	*live.Trace
	Original   int // inputs before minimization
	Runs       int // spent on minimization and measurement
	Minimality Minimality
	// Unconfirmed marks the result of an unfinished minimization that has only failed with a shorter
	// settle time than its configuration has. It does not replace the original trace.
	Unconfirmed bool
}

// Unminimized returns a failing trace as it was found.
func Unminimized(t *live.Trace) *Failure {
	return &Failure{Trace: t, Original: len(t.Inputs), Minimality: NotMinimized}
}

const (
	// quickSettle replaces Config.Settle for candidates, each of which would wait for all of it.
	quickSettle = time.Second
	maxRepeats  = 8
	// maxExhaustive is the longest sequence all of whose subsequences are tried.
	maxExhaustive = 6
)

// Minimize finds a minimal causal sequence by delta debugging. After an error, the failure has the
// smallest trace that has failed.
func (e *Engine) Minimize(ctx context.Context, t *live.Trace) (*Failure, error) {
	f := Unminimized(t)
	if t.Repeatable && e.Modes == nil {
		if err := e.minimizeRepeatable(ctx, f); err != nil || f.Minimality != NotMinimized {
			return f, err
		}
	}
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
	if t.Violation.Transient && !t.Violation.Late && !t.Config.Exact() {
		return min(t.Config.Settle, quickSettle)
	}
	return t.Config.Settle
}

// minimizeRepeatable runs each candidate once, without measuring flakiness first. It keeps the
// result only if every replay of it in one mode fails.
func (e *Engine) minimizeRepeatable(ctx context.Context, f *Failure) error {
	r := &reducer{Engine: e, ctx: ctx, failure: f, exit: f.Violation.Exit}
	r.best = withSettle(f.Trace, candidateSettle(f.Trace))
	r.reduce(live.Rate{Mode: live.Ordered, Reproduced: 1, Replays: 1})
	if len(r.best.Inputs) > 2 { // the modes hardly differ for the single inputs of a pair
		r.reduce(live.Rate{Mode: live.WallClock, Reproduced: 1, Replays: 1})
	}
	result := withSettle(r.best, f.Config.Settle)
	m, err := e.Measure(ctx, result)
	f.Runs += r.runs
	if err := cmp.Or(r.err, err); err != nil {
		f.salvage(r.best)
		return err
	}
	f.Runs += len(m.Rates) * e.Replays
	if m.Rates[0].Reproduced == e.Replays {
		result.Rates = m.Rates
		f.Trace, f.Minimality = m.witness(result, r.best.Config.Settle), OneMinimal
	}
	return nil
}

// salvage keeps the best candidate of a minimization that ends early.
func (f *Failure) salvage(best *live.Trace) {
	if len(best.Inputs) < len(f.Inputs) {
		f.Unconfirmed = best.Config.Settle != f.Config.Settle
		f.Trace = withSettle(best, f.Config.Settle)
	}
}

// witness returns the trace to report for a confirmed candidate. If the candidate was recorded with
// a shorter settle time than its configuration has, that is a failing replay in the best mode.
func (m *Measurement) witness(candidate *live.Trace, recordedSettle time.Duration) *live.Trace {
	replay := m.failing[m.Rates[0].Mode]
	if replay == nil || recordedSettle == candidate.Config.Settle {
		return candidate
	}
	replay.Config, replay.Rates, replay.Expected = candidate.Config, candidate.Rates, candidate.Expected
	return replay
}

func withSettle(t *live.Trace, settle time.Duration) *live.Trace {
	changed := *t
	changed.Config.Settle = settle
	return &changed
}

func (e *Engine) minimize(ctx context.Context, f *Failure, settle time.Duration) error {
	var latest Measurement
	measure := func(t *live.Trace, replays int) error {
		m, err := e.measure(ctx, t, replays)
		if err == nil {
			t.Rates, latest = m.Rates, m
			f.Runs += len(m.Rates) * m.Rates[0].Replays
		}
		return err
	}
	full, original := f.Config.Settle, withSettle(f.Trace, settle)
	// A small sample suffices unless it shows flakiness.
	err := measure(original, (e.Replays+1)/2)
	if err == nil && original.Rates[0].Reproduced < original.Rates[0].Replays {
		err = measure(original, e.Replays)
	}
	if err != nil {
		return err
	}
	if original.Rates[0].Reproduced == 0 {
		f.Trace, f.Minimality = withSettle(original, full), NotReplayable
		return nil
	}
	if settle == full {
		f.Trace = original
	}
	r := &reducer{Engine: e, ctx: ctx, failure: f, best: original, exit: latest.exit}
	for _, rate := range original.Rates {
		if rate.Reproduced > 0 {
			r.reduce(rate)
		}
	}
	minimality := OneMinimal
	if f.Config.Exact() && len(r.best.Inputs) <= maxExhaustive {
		r.exhaust()
		minimality = Minimal
	}
	f.Runs += r.runs
	if r.err != nil {
		f.salvage(r.best)
		return r.err
	}
	// A candidate may have failed by luck. Fall back to earlier ones until one reproduces.
	for _, best := range slices.Backward(append(r.earlier, r.best)) {
		candidate := withSettle(best, full)
		if err := measure(candidate, e.Replays); err != nil {
			f.salvage(best)
			return err
		}
		if candidate.Rates[0].Reproduced > 0 {
			f.Trace, f.Minimality = latest.witness(candidate, settle), minimality
			break
		}
		minimality = NotMinimized
		if settle != full {
			break
		}
	}
	return nil
}

// repeats returns how many runs miss a failure with a probability of at most 5%.
func repeats(rate live.Rate) int {
	miss := 1 - float64(rate.Reproduced)/float64(rate.Replays)
	return min(max(1, int(math.Ceil(math.Log(0.05)/math.Log(miss)))), maxRepeats)
}

type reducer struct {
	*Engine
	ctx     context.Context
	failure *Failure // as it was before this reduction
	best    *live.Trace
	exit    *live.Exit // the crash that a candidate must have, or nil
	earlier []*live.Trace
	rate    live.Rate
	passed  map[string]bool // candidates, in the current mode
	runs    int
	err     error
}

// reduce removes faults before operations. They are fewer and explain more, so an interrupted
// reduction is already useful.
func (r *reducer) reduce(rate live.Rate) {
	r.rate, r.passed = rate, map[string]bool{}
	// Later inputs cannot have caused the violation. Removing them leaves the schedule before it
	// alone, whereas removing an earlier input often changes the schedule and hides the violation.
	r.fails(r.best.Leading())
	// The checker's witnesses are often all the operations that matter.
	witnesses := func(_ int, in live.Input) bool {
		return isFault(in) || slices.Contains(r.best.Violation.Inputs, in.ID)
	}
	r.fails(r.keep(witnesses))
	r.narrow(isFault)
	r.removeSingly(isFault)
	r.fails(r.best.Leading()) // the violation may have moved
	r.fails(r.keep(witnesses))
	r.narrow(isOperation)
	for size := 0; size != len(r.best.Inputs); {
		size = len(r.best.Inputs)
		r.removeSingly(isFault)
		r.removeSingly(isOperation)
	}
}

func isFault(in live.Input) bool     { return in.Op == nil }
func isOperation(in live.Input) bool { return in.Op != nil }

// narrow applies delta debugging to one class of inputs, and keeps the others.
func (r *reducer) narrow(class func(live.Input) bool) {
	members := r.keep(func(_ int, in live.Input) bool { return class(in) })
	reduce.Narrow(len(members), func(indices []int) bool {
		if r.err != nil {
			return false
		}
		kept := map[int]bool{}
		for _, i := range indices {
			kept[members[i].ID] = true
		}
		return r.fails(r.keep(func(_ int, in live.Input) bool { return kept[in.ID] || !class(in) }))
	})
}

// removeSingly tries the best trace without each input of a class.
func (r *reducer) removeSingly(class func(live.Input) bool) {
	for _, removed := range r.best.Inputs {
		if class(removed) && r.err == nil {
			r.fails(r.keep(func(_ int, in live.Input) bool { return in.ID != removed.ID }))
		}
	}
}

// exhaust tries all proper subsequences, shortest first.
func (r *reducer) exhaust() {
	n := len(r.best.Inputs)
	for size := range n {
		for set := range uint(1) << n {
			member := func(i int, _ live.Input) bool { return set>>i&1 == 1 }
			if bits.OnesCount(set) == size && r.fails(r.keep(member)) {
				return
			}
		}
	}
}

func (r *reducer) keep(wanted func(int, live.Input) bool) (inputs []live.Input) {
	for i, in := range r.best.Inputs {
		if wanted(i, in) {
			inputs = append(inputs, in)
		}
	}
	return inputs
}

// fails tests a subsequence of the best trace. If it fails, its run becomes the best trace.
func (r *reducer) fails(inputs []live.Input) bool {
	if len(inputs) == len(r.best.Inputs) {
		return true
	}
	var key []byte
	for _, in := range inputs {
		key = fmt.Append(key, in.ID, " ")
	}
	if r.err != nil || r.passed[string(key)] {
		return false
	}
	for range repeats(r.rate) {
		r.say("minimizing (%s): %d inputs left after %d runs", r.rate.Mode, len(r.best.Inputs), r.runs)
		t, err := r.run(inputs)
		if errors.As(err, new(*live.NodeError)) {
			continue // a different problem
		}
		r.err = err
		if err != nil {
			return false
		}
		if reproduces(r.best, t) && (r.exit == nil || r.exit.Matches(t.Violation.Exit)) {
			r.best, r.earlier = t, append(r.earlier, r.best)
			r.announce()
			return true
		}
	}
	r.passed[string(key)] = true
	return false
}

func (r *reducer) announce() {
	if r.Reduced != nil {
		f := *r.failure
		f.Runs += r.runs
		f.salvage(r.best)
		r.Reduced(&f)
	}
}

func (r *reducer) run(inputs []live.Input) (*live.Trace, error) {
	var script live.Script
	if r.rate.Mode == live.Ordered {
		script = r.best.Script(inputs)
		if r.Peek {
			peeked, runs, err := live.Peek(r.ctx, r.Open, r.best.Config, inputs, script)
			script = peeked
			r.runs = r.runs + runs
			if err != nil {
				return nil, err
			}
		}
	}
	r.runs++
	return r.replay(r.ctx, r.best.Config, inputs, script)
}
