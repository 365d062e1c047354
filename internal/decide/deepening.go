package decide

import (
	"cmp"
	"context"
	"errors"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/spec/counter"
	"molly/internal/spec/obligation"
	"molly/internal/spec/obstacle"
	"molly/verify"
)

// narrowing is the part of a problem that iterative deepening still searches. If inputs or choices can
// always postpone recovery, no bounds can be certified, but those runs must not hide a real violation.
type narrowing int

const (
	everything  narrowing = iota
	earlyInputs           // may clauses stop at the horizon
	safetyOnly            // invariants that need time to recover are left out
)

const (
	// maxPostponements is how often new inputs may use up the rounds that were added for recovery.
	maxPostponements = 4
	// starvingWork limits the search for a loop among the inputs of each such run.
	starvingWork = meter.Second
	// roundsPerEffort limits the horizon, because some costs of very long runs are not counted as work.
	roundsPerEffort = 12
)

var (
	errEndsEarly = errors.New("the run ends before the protocol recovers; raise --eot, or leave it out")
	errPostponed = obstacle.Postponed.New()
)

// deepening is iterative deepening: a sequence of exact searches under growing bounds. Its depth is the
// horizon until which faults can occur, followed by some slack for recovery.
type deepening struct {
	problem *setup
	known   *findings
	status  *status

	horizon, slack int  // of the next search
	last           int  // the last horizon
	atLast         bool // that horizon is certified
	outgrown       bool // the work or a size limit has ended it before that
	// The evaluations of the latest search, and of the largest certified bounds.
	probed, space evaluation
}

// newDeepening returns a search at the first depth.
func newDeepening(problem *setup, known *findings, status *status) *deepening {
	d := &deepening{problem: problem, known: known, status: status}
	if problem.IsOpen() {
		d.horizon, d.slack = problem.firstDepth()
		d.setLastHorizon(DefaultEffort)
	}
	return d
}

// bounds returns those for the current horizon and slack.
func (d *deepening) bounds() failure.Spec { return d.problem.boundsAt(d.horizon, d.slack) }

// passesAtLast reports whether the whole problem is certified at the last horizon.
func (d *deepening) passesAtLast() bool { return d.atLast && d.known.passes() }

// setLastHorizon chooses where the search ends, if the effort lasts.
func (d *deepening) setLastHorizon(effort int) {
	p := d.problem
	if !p.OpenEOT {
		d.last = max(p.Spec.EOT-p.within, 1)
		return
	}
	beyondTimers := max(2*max(p.named, d.horizon), p.reach)
	d.last = min(beyondTimers+roundsPerEffort*max(effort, DefaultEffort), dedalus.LargestEOT/2)
}

// run is the search during the turns.
func (d *deepening) run(ctx context.Context, expected func() forecast) {
	var work meter.Work
	limit := d.deepen(meter.Counting(ctx, &work), func() bool { return d.known.witnessClaims(ctx) }, expected)
	d.known.stoppedBy(limit)
	d.outgrown = !d.atLast && (errors.Is(limit, meter.ErrExhausted) || TooLarge(limit))
	if d.atLast && !d.known.witnessClaims(ctx) {
		d.fillGaps(ctx, work)
	}
	if d.outgrown && errors.Is(limit, meter.ErrExhausted) {
		worktrace.Report(ctx, worktrace.Exhausted)
	} else if d.outgrown {
		worktrace.Report(ctx, worktrace.GaveUp)
	}
}

// horizonOf returns the least horizon that has the faults of some bounds.
func (d *deepening) horizonOf(spec failure.Spec) int {
	p := d.problem
	// The horizon need not reach EOT if the rounds after EFF are for recovery, or cannot have a crash.
	recoversAfterEFF := p.eventual && spec.EFF > 1
	calmAfterEFF := !p.eventual && !p.everyEFF && p.Spec.Crashes == 0
	if p.OpenEFF && (recoversAfterEFF || calmAfterEFF) {
		return max(spec.EFF, 1)
	}
	return max(spec.EOT-p.within-d.slack, 1)
}

// cover continues until it has certified some bounds, and returns the limit that stopped it, if any.
func (d *deepening) cover(ctx context.Context, least failure.Spec) error {
	horizon := d.horizonOf(least)
	hasRounds := d.known.passes() && d.known.largest().Spec.EOT >= least.EOT
	hasFaults := d.known.passes() && d.horizon > horizon && d.known.largest().Spec.EFF >= least.EFF
	if hasRounds && (d.atLast || hasFaults) {
		return d.known.limit
	}
	// Smaller bounds must not count as a pass for those of the caller.
	if d.known.narrowed != everything || TooLarge(d.known.limit) {
		d.known.withdrawBounds()
		return d.known.limit
	}
	if !d.problem.everyEFF {
		d.horizon = max(horizon, d.horizon)
	}
	d.last = max(horizon, d.horizon)
	d.slack = max(d.slack, least.EOT-d.last-d.problem.within)
	d.atLast = false
	err := d.deepen(ctx, func() bool { return false }, nil)
	if !d.atLast {
		d.known.withdrawBounds()
	}
	return err
}

// fillGaps searches at the horizons that were skipped, with some work. A violation that comes and goes,
// such as one of a periodic protocol, can be absent at every other depth.
func (d *deepening) fillGaps(ctx context.Context, work meter.Work) {
	skippedNone := d.problem.everyEFF && d.problem.OpenEFF
	if !d.problem.eventual || !d.known.passes() || skippedNone {
		return
	}
	ctx, cancel := meter.WithLimit(ctx, work)
	defer cancel()
	reached, slack := d.horizon, d.slack
	for d.horizon = max(d.problem.first.EFF, 1); d.horizon < reached; d.horizon++ {
		if v, err := d.settle(ctx, false); err != nil {
			break
		} else if v.Kind == verify.Counterexample && !d.known.outlasted() {
			d.known.refute(ctx, v)
			return
		}
	}
	d.horizon, d.slack = reached, slack
}

// deepen certifies growing bounds until it finds a counterexample, or has enough. It returns the limit
// that stopped it, if any. With a forecast, it begins only searches that are likely to finish.
func (d *deepening) deepen(ctx context.Context, enough func() bool, expected func() forecast) error {
	last := d.last
	var costs pace
	var tooLarge error
	oversized := 0 // the horizon at which that size limit was exceeded
	for passed := 0; !enough(); {
		var work meter.Work
		v, err := d.settle(meter.Counting(ctx, &work), false)
		if err == nil {
			costs.record(d.horizon, work)
		}
		switch {
		case errors.Is(err, errPostponed) && d.narrow():
			continue
		case errors.Is(err, errEndsEarly) && passed > 0: // the given EOT needs an earlier EFF
			last = d.horizon - 1
		case TooLarge(err) && passed > 0 && d.horizon > passed+1: // a smaller step may fit
			oversized, tooLarge = d.horizon, err
		case err != nil:
			return err
		case v.Kind == verify.Counterexample && d.known.outlasted():
			return &obligation.SlowError{}
		case v.Kind == verify.Counterexample:
			d.known.refute(ctx, v)
			return nil
		case d.known.narrowed == everything:
			passed = d.horizon
			d.known.certify(v)
			d.space = d.probed
		default:
			passed = d.horizon
		}
		d.atLast = passed >= last
		if d.atLast && d.problem.OpenEOT {
			return meter.ErrExhausted
		} else if d.atLast {
			return nil
		}
		d.horizon = min(d.problem.nextHorizon(passed), last)
		if tooLarge != nil {
			d.horizon = passed + 1
		}
		if d.horizon == oversized {
			return tooLarge
		}
		if expected == nil || enough() {
			continue
		}
		var fits bool
		if d.horizon, fits = costs.next(d.horizon, expected()); !fits {
			return cmp.Or(tooLarge, meter.ErrExhausted)
		}
	}
	return nil
}

// narrow moves to the next smaller problem, and reports whether there is one.
func (d *deepening) narrow() bool {
	d.slack = 1
	narrowed := d.known.narrowed
	if narrowed == safetyOnly || (narrowed == earlyInputs && d.problem.safety() == nil) {
		return false
	}
	d.known.narrowTo(narrowed + 1)
	return true
}

// starves reports whether a counterexample that only ends too early lasts if some of its inputs repeat forever. Without
// a counter, that is left to the proof, whose loop is exact.
func (d *deepening) starves(ctx context.Context, v *verify.Verdict) bool {
	if counter.Sequences(d.problem.Program) == nil {
		return false
	}
	run := d.problem.violationOf(v)
	limited, cancel := meter.WithLimit(ctx, starvingWork)
	defer cancel()
	looping, found := d.problem.starvingLoop(limited, Run{Spec: run.spec, Faults: run.faults})
	if !found {
		return false
	}
	run.loop = looping.loop
	if later, err := d.known.pursue(ctx, run); err != nil || later.Clears > 0 {
		return false
	}
	d.known.accept(ctx, run)
	return true
}

// settle searches at the current horizon, and adds slack for as long as the counterexample only ends too
// early. It returns a certified verdict, a lasting counterexample, or an error.
func (d *deepening) settle(ctx context.Context, minimal bool) (*verify.Verdict, error) {
	for postponements, previous := 0, 0; postponements < maxPostponements; {
		spec := d.bounds()
		v, later, err := d.probe(ctx, spec, minimal)
		if err != nil {
			return nil, err
		}
		if later.Clears == 0 {
			if v.Kind == verify.Counterexample {
				d.known.noteFuture(later)
			}
			return v, nil
		}
		if !d.problem.OpenEOT {
			return nil, errEndsEarly
		}
		d.slack += max(later.Clears-spec.EOT, d.slack/4)
		// Growing geometrically tells a long chain of choices from an endless one in few steps.
		late := max(d.problem.named, d.horizon+d.problem.within, (previous+d.horizon)/2)
		if previous > 0 && lastEvent(v.Findings[0].Scenario) > late {
			if !minimal && d.starves(ctx, v) {
				return v, nil
			}
			postponements++
			d.slack += d.slack / 2
		}
		previous = spec.EOT
	}
	return nil, errPostponed
}
