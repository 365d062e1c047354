package prove

import (
	"context"
	"errors"
	"iter"
	"math"

	"molly/datalog"
	"molly/eval"
	"molly/internal/base/meter"
	"molly/verify"
)

// turns lets the search of interleaved steps run whenever the searches of the circuit charge work, so
// the winner is the same in every run.
type turns struct {
	interleaving *interleaving
	resume       func() (struct{}, bool)

	stepping meter.Work // spent on steps
	circuit  meter.Work // spent on the other searches

	ended  bool
	result *Result // once the search has ended, unless it has given up
	err    error
}

// A pace gives the search of steps its share of the circuit's work. The share grows with that work, so that it
// costs the small proofs little.
type pace struct {
	first  meter.Work // before the circuit begins
	growth meter.Work // the circuit's work for which the share grows by 1
	limit  float64
}

const leastShare = 0.15

// The pace is fast as long as the search is [turns.promising].
var (
	slowPace = pace{first: meter.Second / 50, growth: meter.Second, limit: 1}
	fastPace = pace{first: meter.Second / 8, growth: meter.Second / 200, limit: 24}
)

// grace is the work that the search of steps still gets once a counter or a channel seems to grow forever.
const grace = meter.Second / 2

// race decides a problem with all searches that apply to it.
func (r *Result) race(ctx context.Context, p *datalog.Program) error {
	if e := r.Options.engines; e != allEngines && e != onlyInterleaving {
		return r.searchCircuit(ctx, p)
	}
	x, err := newInterleaving(p, r.Options)
	if err != nil && r.Options.engines == onlyInterleaving {
		return unsupported("%v", err)
	} else if err != nil {
		return r.searchCircuit(ctx, p)
	}
	t, stop := x.takeTurns(ctx)
	defer stop()
	if x.engines == onlyInterleaving {
		t.runUntil(math.MaxInt64)
		err = unsupported("%v", t.err)
	} else {
		err = t.runWith(ctx, r, p)
	}
	if u, is := errors.AsType[*UnsupportedError](err); is && u.Growing != nil {
		t.runUntil(t.stepping + grace)
	} else if is || errors.As(err, new(*eval.LimitError)) {
		t.runUntil(math.MaxInt64)
	}
	switch {
	case t.decided():
		*r = *t.result
		return t.err
	case err != nil && t.err == nil && t.result != nil:
		r.Safety = t.result.Properties
	}
	return err
}

// takeTurns prepares the search as a coroutine, which is suspended whenever it charges work.
func (x *interleaving) takeTurns(parent context.Context) (_ *turns, stop func()) {
	t := &turns{interleaving: x}
	t.resume, stop = iter.Pull(func(yield func(struct{}) bool) {
		ctx, cancel := meter.WithLimit(meter.With(parent, nil), math.MaxInt64) // all work must be on this goroutine
		defer cancel()
		favored := meter.Favored(parent)
		t.result, t.err = x.run(meter.With(ctx, func(work meter.Work) {
			if t.promising() {
				meter.Charge(favored, work)
			} else {
				meter.Charge(parent, work)
			}
			t.count(work)
			if !yield(struct{}{}) {
				cancel()
			}
		}))
		t.ended, x.search = true, nil // its tables can be large
	})
	return t, stop
}

// count adds work of the search of steps, and reports its progress from time to time.
func (t *turns) count(work meter.Work) {
	const interval = meter.Second / 20
	if (t.stepping+work)/interval > t.stepping/interval {
		states, _ := t.interleaving.search.States()
		t.interleaving.report(Progress{Phase: "searching interleaved steps", States: states})
	}
	t.stepping += work
}

// promising reports whether the search of steps is the most likely one to decide the problem. It must be able
// to, and nodes must have queues, whose many orders make a circuit hard. If far more states wait than have been
// expanded, they still multiply with each step, and the search will hardly end.
func (t *turns) promising() bool {
	if t.ended || t.interleaving.written.Queues == nil || !onlySafety(t.interleaving.written) {
		return false
	}
	found, expanded := t.interleaving.search.States()
	return t.stepping < slowPace.first || 5*expanded >= 2*found
}

// runUntil continues the search of steps until it has spent some work in all.
func (t *turns) runUntil(work meter.Work) {
	for !t.ended && t.stepping < work {
		t.resume()
	}
}

// decided reports whether the search of steps has answered the whole problem.
func (t *turns) decided() bool {
	if t.result == nil {
		return false
	}
	wrong := errors.As(t.err, new(*verify.ProgramError))
	proved := t.result.Verdict == Proved && onlySafety(t.interleaving.written)
	return wrong || proved || t.result.Verdict == Counterexample
}

// allowance returns the work that the search of steps may have spent by now.
func (t *turns) allowance() meter.Work {
	if t.interleaving.PreferClauses && t.circuit < readableHeadStart {
		return 0
	}
	p := slowPace
	if t.promising() {
		p = fastPace
	}
	share := min(p.limit, leastShare+float64(t.circuit)/float64(p.growth))
	return p.first + meter.Work(share*float64(t.circuit))
}

// runWith runs the searches of the circuit, and interrupts them if the search of steps wins.
func (t *turns) runWith(ctx context.Context, r *Result, p *datalog.Program) error {
	ctx, interrupt := meter.WithLimit(ctx, math.MaxInt64)
	defer interrupt()
	count := func(work meter.Work) {
		meter.Charge(ctx, work)
		t.circuit += work
		for !t.ended && t.stepping < t.allowance() {
			t.resume()
		}
		if t.decided() {
			interrupt()
		}
	}
	count(0)
	if t.decided() {
		return nil
	}
	return r.searchCircuit(meter.With(ctx, count), p)
}
