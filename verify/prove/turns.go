package prove

import (
	"cmp"
	"context"
	"errors"
	"math"

	"molly/datalog"
	"molly/eval"
	"molly/internal/base/meter"
	"molly/verify"
)

// turns divides the work between the search of interleaved steps and the searches of the circuit.
type turns struct {
	interleaving *interleaving

	stepping meter.Work // spent on steps
	circuit  meter.Work // spent on the other searches
	last     meter.Work // the limit of stepping once those have given up, or 0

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

const (
	leastShare = 0.15
	turn       = meter.Second / 1000
)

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
	t := &turns{interleaving: x}
	err = t.run(ctx, func(ctx context.Context) error {
		if x.engines == onlyInterleaving {
			return unsupported("the search of interleaved steps has given up")
		}
		return r.searchCircuit(ctx, p)
	})
	switch {
	case t.decided():
		*r = *t.result
		return t.err
	case err != nil && t.err == nil && t.result != nil:
		r.Safety = t.result.Properties
	}
	return err
}

// run interleaves the searches, and returns the error of searchCircuit.
func (t *turns) run(parent context.Context, searchCircuit func(context.Context) error) (err error) {
	steps := func(ctx context.Context) (decisive bool) {
		result, err := t.interleaving.run(meter.With(ctx, func(work meter.Work) {
			t.chargeSteps(parent, work)
			meter.Charge(ctx, work)
		}))
		if overtaken := ctx.Err() != nil && parent.Err() == nil; !overtaken {
			t.result, t.err = result, err
		}
		t.ended = true
		t.interleaving.search = nil // its tables can be large
		return t.decided()
	}
	begun := false
	circuit := func(ctx context.Context) (decisive bool) {
		begun = true
		err = searchCircuit(meter.With(ctx, func(work meter.Work) {
			t.circuit += work
			meter.Charge(parent, work)
			meter.Charge(ctx, work)
		}))
		if u, is := errors.AsType[*UnsupportedError](err); is && u.Growing != nil {
			t.last = t.stepping + grace
		} else if is || errors.As(err, new(*eval.LimitError)) {
			t.last = math.MaxInt64
		}
		return t.last == 0
	}
	// The tasks charge parent themselves. The limit keeps their results independent of the clock.
	ctx, cancel := meter.WithLimit(meter.With(parent, nil), math.MaxInt64)
	defer cancel()
	meter.Interleave(ctx,
		meter.Task{Run: steps, Share: t.stepsTurn},
		meter.Task{Run: circuit, Share: func() meter.Work { return turn - t.stepsTurn() }})
	if !begun {
		return context.Cause(parent)
	}
	return err
}

// chargeSteps charges work of the search of steps, and reports its progress from time to time.
func (t *turns) chargeSteps(ctx context.Context, work meter.Work) {
	const interval = meter.Second / 20
	if t.promising() {
		ctx = meter.Favored(ctx)
	}
	meter.Charge(ctx, work)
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

// decided reports whether the search of steps has answered the whole problem.
func (t *turns) decided() bool {
	if t.result == nil {
		return false
	}
	wrong := errors.As(t.err, new(*verify.ProgramError))
	proved := t.result.Verdict == Proved && onlySafety(t.interleaving.written)
	return wrong || proved || t.result.Verdict == Counterexample
}

// stepsTurn is 0 if the search of steps has had its share of the work so far.
func (t *turns) stepsTurn() meter.Work {
	p := slowPace
	if t.promising() {
		p = fastPace
	}
	share := min(p.limit, leastShare+float64(t.circuit)/float64(p.growth))
	allowance := p.first + meter.Work(share*float64(t.circuit))
	if t.interleaving.PreferClauses && t.circuit < readableHeadStart {
		allowance = 0
	}
	if t.ended || t.stepping >= cmp.Or(t.last, allowance) {
		return 0
	}
	return turn
}
