package decide

import (
	"cmp"
	"context"
	"errors"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/spec/obligation"
	"molly/verify"
)

// narrowing is the part of a problem that the ladder still searches. If inputs or choices can always
// postpone recovery, no bounds can be certified, but those runs must not hide a real violation.
type narrowing int

const (
	everything  narrowing = iota
	earlyInputs           // may clauses stop at the horizon
	safetyOnly            // invariants that need time to recover are left out
)

const (
	// maxPostponements is how often new inputs may use up the rounds that were added for recovery.
	maxPostponements = 4
	// roundsPerEffort limits the horizon, because some costs of very long runs are not counted as work.
	roundsPerEffort = 12
)

var (
	errEndsEarly = errors.New("the run ends before the protocol recovers; raise --eot, or leave it out")
	errPostponed = errors.New(Postponed)
)

// ladder is a sequence of exact searches under growing bounds.
type ladder struct {
	search
	horizon, slack int  // of the next rung
	top            int  // the last horizon
	atTop          bool // the last horizon is certified
	// The evaluations of the latest search, and of the largest certified rung.
	probed, space evaluation
}

// newLadder returns a ladder on the first rung.
func newLadder(s search) *ladder {
	l := &ladder{search: s}
	if s.open() {
		l.horizon, l.slack = s.firstRung()
		l.top = l.lastHorizon(DefaultEffort)
	}
	return l
}

// rung returns the bounds for the current horizon and slack.
func (l *ladder) rung() failure.Spec { return l.rungAt(l.horizon, l.slack) }

// lastHorizon returns the horizon at which the ladder ends, if the effort lasts.
func (l *ladder) lastHorizon(effort int) int {
	if !l.OpenEOT {
		return max(l.Spec.EOT-l.within, 1)
	}
	return min(max(2*max(l.named, l.horizon), l.reach)+roundsPerEffort*max(effort, DefaultEffort), dedalus.LargestEOT/2)
}

// horizonOf returns the least horizon that has the faults of some bounds.
func (l *ladder) horizonOf(spec failure.Spec) int {
	// The horizon need not reach EOT if the rounds after EFF are for recovery, or cannot have a crash.
	recoversAfterEFF := l.eventual && spec.EFF > 1
	calmAfterEFF := !l.eventual && !l.everyEFF && l.Spec.Crashes == 0
	if l.OpenEFF && (recoversAfterEFF || calmAfterEFF) {
		return max(spec.EFF, 1)
	}
	return max(spec.EOT-l.within-l.slack, 1)
}

// cover climbs until a rung includes some bounds, and returns the limit that stopped it, if any.
func (l *ladder) cover(ctx context.Context, least failure.Spec) error {
	horizon := l.horizonOf(least)
	hasRounds := l.known.passes() && l.known.largest().Spec.EOT >= least.EOT
	hasFaults := l.known.passes() && l.horizon > horizon && l.known.largest().Spec.EFF >= least.EFF
	if hasRounds && (l.atTop || hasFaults) {
		return l.known.limit
	}
	// Smaller rungs must not count as a pass for the caller's bounds.
	if l.known.narrowed != everything || TooLarge(l.known.limit) {
		l.known.certified = nil
		return l.known.limit
	}
	if !l.everyEFF {
		l.horizon = max(horizon, l.horizon)
	}
	l.top = max(horizon, l.horizon)
	l.slack = max(l.slack, least.EOT-l.top-l.within)
	l.atTop = false
	err := l.climb(ctx, func() bool { return false }, nil)
	if !l.atTop {
		l.known.certified = nil
	}
	return err
}

// fillGaps searches at the horizons that the ladder has skipped, with as much work again. A violation that
// comes and goes, such as one of a periodic protocol, can be absent at every rung.
func (l *ladder) fillGaps(ctx context.Context) {
	skippedNone := l.everyEFF && l.OpenEFF
	if !l.eventual || !l.known.passes() || skippedNone {
		return
	}
	ctx, cancel := meter.WithLimit(ctx, l.budget.exactWork)
	defer cancel()
	reached, slack := l.horizon, l.slack
	for l.horizon = max(l.first.EFF, 1); l.horizon < reached; l.horizon++ {
		if v, err := l.settle(ctx, false); err != nil {
			break
		} else if v.Kind == verify.Counterexample && !l.known.outlasted() {
			l.known.found = v
			return
		}
	}
	l.horizon, l.slack = reached, slack
}

// climb certifies growing bounds until it finds a counterexample, or has enough. It returns the limit
// that stopped it, if any. With a plan, it begins only rungs that are likely to fit.
func (l *ladder) climb(ctx context.Context, enough func() bool, plan *allowance) error {
	top := l.top
	var costs pace
	var tooLarge error
	oversized := 0 // the horizon at which that size limit was exceeded
	for passed := 0; !enough(); {
		var work meter.Work
		v, err := l.settle(meter.Counting(ctx, &work), false)
		if err == nil {
			costs.record(l.horizon, work)
		}
		switch {
		case errors.Is(err, errPostponed) && l.narrow():
			continue
		case errors.Is(err, errEndsEarly) && passed > 0: // the given EOT needs an earlier EFF
			top = l.horizon - 1
		case TooLarge(err) && passed > 0 && l.horizon > passed+1: // a smaller step may fit
			oversized, tooLarge = l.horizon, err
		case err != nil:
			return err
		case v.Kind == verify.Counterexample && l.known.outlasted():
			return &obligation.SlowError{}
		case v.Kind == verify.Counterexample:
			l.known.found = v
			return nil
		case l.known.narrowed == everything:
			passed = l.horizon
			l.known.certified = append(l.known.certified, v)
			l.space = l.probed
		default:
			passed = l.horizon
		}
		l.atTop = passed >= top
		if l.atTop && l.OpenEOT {
			return meter.ErrExhausted
		} else if l.atTop {
			return nil
		}
		l.horizon = min(l.nextHorizon(passed), top)
		if tooLarge != nil {
			l.horizon = passed + 1
		}
		if l.horizon == oversized {
			return tooLarge
		}
		if plan == nil || enough() {
			continue
		}
		likely := plan.next(&costs, l.horizon)
		l.horizon = max(likely, passed+1)
		if likely <= passed && plan.contested() {
			return cmp.Or(tooLarge, meter.ErrExhausted)
		}
	}
	return nil
}

// narrow moves to the next smaller problem, and reports whether there is one.
func (l *ladder) narrow() bool {
	l.slack = 1
	if l.known.narrowed == safetyOnly || (l.known.narrowed == earlyInputs && l.safety() == nil) {
		return false
	}
	l.known.narrowed++
	return true
}

// settle searches at the current horizon, and adds slack for as long as the counterexample only ends too
// early. It returns a certified verdict, a lasting counterexample, or an error.
func (l *ladder) settle(ctx context.Context, minimal bool) (*verify.Verdict, error) {
	for postponements, previous := 0, 0; postponements < maxPostponements; {
		spec := l.rung()
		v, later, err := l.probe(ctx, spec, minimal)
		if err != nil {
			return nil, err
		}
		if later.Clears == 0 {
			if v.Kind == verify.Counterexample {
				l.known.noteFuture(later)
			}
			return v, nil
		}
		if !l.OpenEOT {
			return nil, errEndsEarly
		}
		l.slack += max(later.Clears-spec.EOT, l.slack/4)
		// Growing geometrically tells a long chain of choices from an endless one in few steps.
		if previous > 0 && lastEvent(v.Findings[0].Scenario) > max(l.named, l.horizon+l.within, (previous+l.horizon)/2) {
			postponements++
			l.slack += l.slack / 2
		}
		previous = spec.EOT
	}
	return nil, errPostponed
}
