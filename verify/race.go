package verify

import (
	"context"
	"errors"

	"molly/internal/spec/switches"

	"molly/eval"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
)

// The specs in these comments are the fixed models of BenchmarkModels in internal/dev/bench, with its bounds, and
// their figures are units of effort.
const (
	// headStart is the work that the symbolic search does alone. It decides most problems within that.
	headStart = meter.Second / 4
	// IC3 starts earlier if the remaining rounds are expected to take more than longSearch. Otherwise a size
	// limit could end the search before that, as in TestAProofDecidesACellAtASizeLimit of package sweep.
	longSearch = meter.Second
	// IC3 shows no progress until it ends, so its only prospect is a long symbolic search. It may do one part in
	// prospectShare of that search's expected work, which bounds the loss if it fails. zab_sync needs 1.3.
	prospectShare = 8
	// Past a size limit, it may do twice proofAllowance, plus two parts in proofShare of that work.
	proofAllowance = 7 * meter.Second
	proofShare     = 6
	// proofLead is how far the proof, which has the second core, may be ahead of its turns.
	proofLead = meter.Second / 4
	// The symbolic search waits for IC3 for one part in yieldShare of the work that it still needs.
	// zab_sync then takes 1.5 instead of 2.5.
	yieldShare = 7
	// The enumeration starts when the symbolic search has done one part in enumerationShare of the
	// enumeration's expected work. swim then takes 1.4, or 2.4 if the symbolic search does not wait for it.
	enumerationShare = 4
)

var (
	errOvertaken = errors.New("another strategy finished first")
	errWithdrawn = errors.New("the result could differ from that of the symbolic search")
)

// race lets the symbolic search take turns with its rivals, IC3 and Classes, if it is slow. A rival
// wins only with the result that the symbolic search would give.
type race struct {
	world   *World
	options Options
	off     switches.Off
	turn    meter.Work
	even    bool     // equal turns from the start, because the search for a warning has little work
	winner  *Verdict // of a rival

	// The symbolic search.
	work      meter.Work
	rounds    meter.Work // the part of work up to the last complete round
	ahead     meter.Work // the work of the remaining rounds, if each costs as much as that one
	expected  meter.Work // the largest sum of work and ahead so far
	waited    meter.Work // the work of IC3 for which it has waited
	patience  meter.Work // the limit of waited
	confirmed bool       // it has a counterexample
	waiting   bool
	ended     bool
	safeUntil int // see Partial

	proof, enumeration stage
	proofWork          meter.Work
	cost               enumerationCost
}

// stage is the progress of a rival.
type stage uint8

const (
	notDue stage = iota
	searching
	proved // IC3 evaluates failure models, for witnesses
	withdrawn
)

// race implements the strategy Auto.
func (w *World) race(ctx context.Context, o Options) (v *Verdict, err error) {
	o.Strategy = Symbolic
	if o.MaxExecutions > 0 {
		return w.decide(ctx, o)
	}
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	r := &race{world: w, options: o, turn: meter.Quantum, even: o.verdictOnly}
	r.off = switches.Of(ctx)
	if o.raceAlways {
		_, _ = w.Free(ctx) // decide reports the error
		r.turn, r.expected = 100, 1<<50
		r.admitRivals(ctx, r.expected)
	}
	o.Progress = r.observe
	symbolic := func(ctx context.Context) (decisive bool) {
		ctx, end := worktrace.Begin(ctx, "strategy "+Symbolic.String())
		defer end()
		v, err = w.decide(meter.With(ctx, func(work meter.Work) { r.advance(ctx, work) }), o)
		if v != nil && len(v.Findings) > 0 {
			worktrace.Report(ctx, worktrace.Refuted)
		}
		r.ended = true
		return !errors.As(err, new(*eval.LimitError))
	}
	task := func(run func(context.Context) bool, share func() meter.Work) meter.Task {
		return meter.Task{Share: share, Run: func(ctx context.Context) bool {
			if run(ctx) {
				stop(errOvertaken) // the losers need no partial verdict
			}
			return ctx.Err() != nil
		}}
	}
	meter.Interleave(ctx,
		task(symbolic, r.symbolicTurn), task(r.enumerate, r.enumerationTurn), task(r.prove, r.proofTurn))
	if r.winner != nil && !fatal(err) {
		v, err = r.adopt(r.winner), nil
	} else if !r.ended { // the context had ended before the first turn
		v, err = w.decide(ctx, o)
	}
	// A rival can win without a symbolic evaluation, so explanations must not find one.
	provable := r.proof != notDue && v != nil && v.Kind == Certified
	if w.contested || provable {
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
	case Grounding:
		left := meter.Work(e.Growth.EOT - e.Growth.Time)
		r.ahead = (r.work - r.rounds) * left
		average := r.work / meter.Work(e.Growth.Time) // a small round may charge nothing
		r.patience = max(r.ahead, average*left) / yieldShare
		r.rounds = r.work
	}
	r.safeUntil = max(r.safeUntil, e.SafeUntil)
	if r.options.Progress != nil {
		e.SafeUntil, e.Ahead = r.safeUntil, r.ahead
		r.options.Progress(e)
	}
}

// advance charges work of the symbolic search.
func (r *race) advance(ctx context.Context, work meter.Work) {
	r.work += work
	r.expected = max(r.expected, r.work+r.ahead)
	if r.work >= headStart || r.ahead >= longSearch || r.even {
		r.admitRivals(ctx, r.work)
	}
	meter.Charge(ctx, work)
}

// admitRivals gives turns to the rivals that are due after some work of the symbolic search.
func (r *race) admitRivals(ctx context.Context, work meter.Work) {
	if r.world.free == nil || r.confirmed || ctx.Err() != nil {
		return
	}
	if r.enumeration == notDue && !r.off.Classes && r.cost.due(ctx, r.world, work) {
		r.enumeration = searching
		r.world.contested = true
	}
	if r.proof == notDue && !r.off.BoundedIC3 && r.options.Prover != nil {
		r.proof = searching
	}
}

// symbolicTurn is 0 while a rival is likely to finish first. It assumes that rounds do not get cheaper.
func (r *race) symbolicTurn() meter.Work {
	proofTurn := r.proofTurn()
	forEnumeration := r.enumeration == searching && r.ahead > r.cost.work
	forProof := proofTurn > 0 && r.waited < r.patience
	r.waiting = (forEnumeration || forProof) && !r.even
	if !r.waiting {
		return r.turn
	}
	r.waited += proofTurn
	return 0
}

func (r *race) enumerationTurn() meter.Work {
	if r.enumeration == notDue {
		return 0
	}
	return r.turn
}

func (r *race) proofTurn() meter.Work {
	allowance := r.expected / prospectShare
	if r.ended { // at a size limit, so even a proof with a long preparation is worth trying
		allowance = 2 * (proofAllowance + r.expected/proofShare)
	}
	switch {
	case r.enumeration == searching:
		return 0
	case r.proof == proved, r.proof == searching && (r.even || r.proofWork <= allowance):
		return r.turn
	}
	return 0
}

func (r *race) enumerate(ctx context.Context) (won bool) {
	defer func() { r.enumeration = withdrawn }()
	return r.compete(ctx, Classes, r.options)
}

func (r *race) prove(ctx context.Context) (won bool) {
	defer func() { r.proof = withdrawn }()
	o := r.options
	o.Prover = func(ctx context.Context) (proof Proof, err error) {
		// How far the job gets before it is canceled depends on timing, so it has no entries in the trace.
		job := meter.NewJob(worktrace.Untraced(ctx), proofLead, func(ctx context.Context) { proof, err = r.options.Prover(ctx) })
		if stopped := job.Wait(meter.Counting(ctx, &r.proofWork)); stopped != nil {
			return Proof{}, stopped
		}
		r.proof = proved
		return proof, err
	}
	return r.compete(ctx, IC3, o)
}

// compete runs a rival, which reports progress while the symbolic search does not.
func (r *race) compete(ctx context.Context, strategy Strategy, o Options) (won bool) {
	ctx, end := worktrace.Begin(ctx, "strategy "+strategy.String())
	defer end()
	o.Strategy, o.rival = strategy, true
	progress := Event{Kind: Executed}
	o.Progress = func(e Event) { progress.Executions = e.Executions }
	reporting := meter.With(ctx, func(work meter.Work) {
		if r.waiting || r.ended {
			r.observe(progress)
		}
		meter.Charge(ctx, work)
	})
	v, err := r.world.sibling().decide(reporting, o)
	if err == nil && ctx.Err() == nil && v.stands() {
		r.winner = v
		if len(v.Findings) > 0 {
			worktrace.Report(ctx, worktrace.Refuted)
		}
	} else if ctx.Err() == nil {
		worktrace.Report(ctx, worktrace.GaveUp)
	}
	return r.winner != nil
}

// stands reports whether a rival's verdict can replace that of the symbolic search.
func (v *Verdict) stands() bool {
	undecided := v.Kind == Certified && len(v.PropertiesWith(StatusUndecided)) > 0
	return v.Complete && !undecided
}

// adopt returns a rival's verdict, and reports its counterexample unless the symbolic search has.
func (r *race) adopt(won *Verdict) *Verdict {
	if len(won.Findings) > 0 && !r.confirmed {
		f := won.Findings[0]
		r.observe(Event{Kind: Confirmed, Executions: won.Executions, Scenario: f.Scenario, Violated: true, Finding: f})
	}
	return won
}
