package verify

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"time"

	"molly/eval"
	"molly/internal/base/meter"
)

// The starts and allowances of a race depend on counted work, not on time. Whether a strategy can
// finish is therefore the same in every run; only the winner varies.
const (
	// headStart is the work that the symbolic search does alone, unless the remaining rounds are
	// expected to take more than longSearch.
	headStart  = meter.Second / 4
	longSearch = meter.Second
	// IC3 may do proofAllowance work, plus one part in proofShare of the symbolic search's expected
	// work.
	proofAllowance = 10 * meter.Second
	proofShare     = 4
	proofOverhead  = 2 // IC3 spends half of its time outside the solver
	// The symbolic search gives way to IC3 for one part in yieldShare of the time that it still needs.
	// That is wall-clock time, because much of IC3's preparation is not counted as work.
	yieldShare = 5
	// The enumeration starts when the symbolic search has done one part in enumerationShare of the
	// enumeration's expected work.
	enumerationShare = 4
)

// pollInterval is how long a strategy sleeps when it gives way to another.
const pollInterval = 10 * time.Millisecond

var (
	errOvertaken = errors.New("another strategy finished first")
	errWithdrawn = errors.New("the result could differ from that of the symbolic search")
)

// race runs the symbolic search on the calling goroutine and, if that is slow, the strategies IC3 and
// Classes as its rivals. A rival wins only with the result that the symbolic search would give.
type race struct {
	world    *World
	options  Options
	ctx      context.Context // of the rivals
	stop     context.CancelFunc
	overtake context.CancelCauseFunc // ends the symbolic search
	rivals   sync.WaitGroup

	// Only the goroutine of the symbolic search uses these.
	started   time.Time
	waited    time.Duration // while the symbolic search gave way
	patience  time.Duration // how long it may give way to IC3 in total
	proving   bool
	grounded  bool // its evaluation is complete
	confirmed bool // it has a counterexample
	safeUntil int  // see Partial
	cost      enumerationCost
	rounds    meter.Work // the work up to the last complete round
	ahead     meter.Work // the work of the remaining rounds, if each costs as much as that one

	work        atomic.Int64 // of the symbolic search so far
	expected    atomic.Int64 // the largest sum of work and ahead so far
	solving     atomic.Int64 // the part of work that SAT queries took
	final       atomic.Bool  // the symbolic search has ended
	enumerating atomic.Bool  // IC3 waits meanwhile, so that a race needs only two cores
	inducing    atomic.Bool  // IC3 is running
	proofWork   atomic.Int64 // of IC3 so far
	reserved    atomic.Int64 // the work that IC3 expects to need after its preparation
	witnessing  atomic.Value // the Strategy that first had only witnesses left to find
	executions  atomic.Int64 // of the enumeration so far
	winner      atomic.Pointer[Verdict]
	panicked    atomic.Pointer[string]
}

// race implements the strategy Auto.
func (w *World) race(ctx context.Context, o Options) (*Verdict, error) {
	o.Strategy = Symbolic
	if o.MaxExecutions > 0 {
		return w.decide(ctx, o)
	}
	r := &race{world: w, options: o, started: time.Now()}
	r.ctx, r.stop = context.WithCancel(meter.With(ctx, nil))
	defer r.stop()
	ctx, r.overtake = context.WithCancelCause(ctx)
	defer r.overtake(nil)
	o.Progress = r.observe
	o.beforeWitnesses = func() {
		r.witnessing.CompareAndSwap(nil, Symbolic)
		r.advance(0)
	}
	if o.raceAlways {
		_, _ = w.Free(ctx) // decide reports the error
		r.advance(0)
	}

	v, err := w.decide(meter.With(ctx, r.advance), o)
	r.final.Store(true)
	if _, tooLarge := errors.AsType[*eval.LimitError](err); !tooLarge {
		r.stop()
	}
	r.wait()
	if text := r.panicked.Load(); text != nil {
		panic(*text)
	}
	if won := r.winner.Load(); won != nil && !fatal(err) {
		v, err = r.adopt(won), nil
	} else {
		meter.Charge(ctx, r.work.Load()) // a loser's work would depend on timing
	}
	// A rival can win without a symbolic evaluation, so explanations must not find one.
	if w.contested || r.proving && v != nil && v.Kind == Certified {
		w.spaceFinal = false
	}
	w.contested = false
	return v, err
}

// observe passes on an event of the symbolic search.
func (r *race) observe(e Event) {
	switch e.Kind {
	case Confirmed:
		r.confirmed = true
	case Grounded:
		r.grounded = true
	case Grounding:
		last := r.work.Load() - r.rounds
		left := e.Growth.EOT - e.Growth.Time
		r.rounds, r.ahead = r.rounds+last, last*meter.Work(left)
		perRound := (time.Since(r.started) - r.waited) / time.Duration(e.Growth.Time)
		r.patience = perRound * time.Duration(left) / yieldShare
	}
	r.safeUntil = max(r.safeUntil, e.SafeUntil)
	if r.options.Progress != nil {
		e.SafeUntil = r.safeUntil
		r.options.Progress(e)
	}
}

// advance counts work of the symbolic search, and starts the rivals that are due.
func (r *race) advance(work meter.Work) {
	total := r.work.Add(work)
	r.expected.Store(max(r.expected.Load(), total+r.ahead))
	if w := r.world.satSweep; r.grounded || w != nil && w.solving {
		r.solving.Add(work)
	}
	if r.options.raceAlways {
		total = 1 << 50
	}
	if total < headStart && r.ahead < longSearch || r.world.free == nil || r.confirmed || r.ctx.Err() != nil {
		return
	}
	if !r.world.contested && r.cost.due(r.ctx, r.world, total) {
		r.world.contested = true
		r.enumerating.Store(true)
		r.start(Classes)
	}
	if !r.proving && r.options.Prover != nil {
		r.proving = true
		r.inducing.Store(true)
		r.start(IC3)
	}
	for r.ctx.Err() == nil && r.givesWay() {
		r.reportRivals()
		before := time.Now()
		time.Sleep(pollInterval)
		r.waited += time.Since(before)
	}
}

// givesWay reports whether the symbolic search should wait, to save CPU time. It assumes that rounds
// do not get cheaper.
func (r *race) givesWay() bool {
	if r.enumerating.Load() {
		return r.ahead > r.cost.work
	}
	if r.witnessing.Load() == IC3 {
		return r.inducing.Load()
	}
	return r.inducing.Load() && r.waited < r.patience && r.proofWork.Load() < r.allowance()
}

// allowance returns the work that IC3 may have done by now. If the symbolic search has exceeded a limit,
// IC3 may use all of it, even if it does not expect to finish.
func (r *race) allowance() meter.Work {
	total := proofAllowance + r.expected.Load()/proofShare
	if r.final.Load() {
		return total
	}
	return total - proofOverhead*r.reserved.Load()
}

// start runs a rival in the background.
func (r *race) start(strategy Strategy) {
	w, o := r.world.sibling(), r.options
	o.Strategy, o.rival = strategy, true
	o.Progress = func(e Event) { r.executions.Store(int64(e.Executions)) }
	o.Prover = func(ctx context.Context) (Proof, error) {
		ctx, cancel := context.WithCancel(meter.WithReservations(ctx, &r.reserved))
		defer cancel()
		return r.options.Prover(meter.With(ctx, r.pace(ctx, cancel)))
	}
	ctx := r.ctx
	if strategy == IC3 { // the search for witnesses is counted, but not paced
		o.beforeEvaluation, o.beforeWitnesses = r.awaitSolving, r.claimWitnesses
		ctx = meter.With(ctx, func(work meter.Work) { r.proofWork.Add(work) })
	}
	r.rivals.Go(func() {
		defer func() {
			if p := recover(); p != nil {
				r.panicked.Store(new(fmt.Sprintf("%v\n%s", p, debug.Stack())))
				r.overtake(errOvertaken)
			}
			if strategy == Classes {
				r.enumerating.Store(false)
			} else {
				r.inducing.Store(false)
			}
		}()
		v, err := w.decide(ctx, o)
		if err == nil && r.ctx.Err() == nil && v.stands() {
			r.winner.CompareAndSwap(nil, v)
			r.overtake(errOvertaken)
			r.stop()
		}
	})
}

// awaitSolving blocks IC3 before it evaluates the whole failure model, until SAT queries are most of
// the symbolic search's work. A proof saves only those, so IC3 would just repeat that search.
func (r *race) awaitSolving() {
	r.suspendProof(func() bool { return r.witnessing.Load() == Symbolic || 2*r.solving.Load() < r.work.Load() })
}

// claimWitnesses is called when IC3 has evaluated the whole failure model. Both strategies would now
// solve the same queries for witnesses, so only the first to get here continues.
func (r *race) claimWitnesses() {
	r.suspendProof(func() bool { return !r.witnessing.CompareAndSwap(nil, IC3) })
}

// suspendProof blocks IC3 while a condition holds and the symbolic search runs.
func (r *race) suspendProof(condition func() bool) {
	for r.ctx.Err() == nil && !r.final.Load() && condition() {
		r.inducing.Store(false)
		time.Sleep(pollInterval)
	}
	r.inducing.Store(true)
}

// stands reports whether a rival's verdict can replace that of the symbolic search.
func (v *Verdict) stands() bool {
	undecided := v.Kind == Certified && len(v.PropertiesWith(StatusUndecided)) > 0
	return v.Complete && !undecided
}

// pace returns the meter of IC3. It blocks IC3 while that exceeds its share of the work, and ends it
// if the share can no longer grow.
func (r *race) pace(ctx context.Context, giveUp func()) func(meter.Work) {
	return func(work meter.Work) {
		done := r.proofWork.Add(proofOverhead * work)
		for ctx.Err() == nil {
			final := r.final.Load()
			ahead := done > r.allowance()
			switch {
			case ahead && final:
				giveUp()
			case ahead || r.enumerating.Load():
				time.Sleep(pollInterval)
			default:
				return
			}
		}
	}
}

// wait waits for the rivals and reports their progress.
func (r *race) wait() {
	if !r.proving && !r.world.contested {
		return
	}
	ended := make(chan struct{})
	go func() {
		r.rivals.Wait()
		close(ended)
	}()
	for {
		select {
		case <-ended:
			return
		case <-time.After(time.Second):
			r.reportRivals()
		}
	}
}

// reportRivals reports progress while the symbolic search does not.
func (r *race) reportRivals() { r.observe(Event{Kind: Executed, Executions: int(r.executions.Load())}) }

// adopt returns a rival's verdict, and reports its counterexample unless the symbolic search has.
func (r *race) adopt(won *Verdict) *Verdict {
	if len(won.Findings) > 0 && !r.confirmed {
		f := won.Findings[0]
		r.observe(Event{Kind: Confirmed, Executions: won.Executions, Scenario: f.Scenario, Violated: true, Finding: f})
	}
	return won
}
