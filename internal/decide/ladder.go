package decide

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"molly/datalog"
	"molly/dedalus"
	"molly/eval"
	"molly/failure"
	"molly/hazard/solver"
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
	// sizeWork is the work for each gate, clause or possible input that a search sets up.
	sizeWork = 8
)

var (
	errEndsEarly = errors.New("the run ends before the protocol recovers; raise --eot, or leave it out")
	errPostponed = errors.New(Postponed)
)

// searchLadder certifies growing bounds. Once it can go no further, guided runs take its turns.
func (s *search) searchLadder(ctx context.Context) {
	s.Limit = s.climbWithinShare(ctx)
	if s.atTop && !s.witnessClaims() {
		s.fillGaps(ctx)
	}
	outgrown := errors.Is(s.Limit, meter.ErrExhausted) || TooLarge(s.Limit)
	if outgrown && !s.atTop && !s.decided() && !s.recovers {
		s.progress(s.afterCertified("searching with guided runs"))
		s.searchGuided(ctx)
	}
}

// rung returns the bounds for the current horizon and slack.
func (s *search) rung() failure.Spec { return s.rungAt(s.horizon, s.slack) }

func (s *search) rungAt(horizon, slack int) failure.Spec {
	spec := s.Spec
	if s.OpenEFF {
		spec.EFF = horizon
	}
	// A crash after EFF can make a tuple exceed its bound, which no time to react would undo.
	last := max(horizon, spec.EFF) + s.within
	if s.OpenEOT {
		spec.EOT = last + slack
	}
	if s.Settled {
		spec.CrashUntil = last
	}
	return spec
}

// lastHorizon returns the horizon at which the ladder ends, if the effort lasts.
func (s *search) lastHorizon(effort int) int {
	if !s.OpenEOT {
		return max(s.Spec.EOT-s.within, 1)
	}
	return min(max(2*max(s.named, s.horizon), s.reach)+roundsPerEffort*max(effort, DefaultEffort), dedalus.LargestEOT/2)
}

// horizonOf returns the least horizon that has the faults of some bounds.
func (s *search) horizonOf(spec failure.Spec) int {
	// The horizon need not reach EOT if the rounds after EFF are for recovery, or cannot have a crash.
	recoversAfterEFF := s.eventual && spec.EFF > 1
	calmAfterEFF := !s.eventual && !s.everyEFF && s.Spec.Crashes == 0
	if s.OpenEFF && (recoversAfterEFF || calmAfterEFF) {
		return max(spec.EFF, 1)
	}
	return max(spec.EOT-s.within-s.slack, 1)
}

// cover climbs until a rung includes some bounds, and returns the limit that stopped it, if any.
func (s *search) cover(ctx context.Context, least failure.Spec) error {
	horizon := s.horizonOf(least)
	hasRounds := s.passes() && s.largest().Spec.EOT >= least.EOT
	hasFaults := s.passes() && s.horizon > horizon && s.largest().Spec.EFF >= least.EFF
	if hasRounds && (s.atTop || hasFaults) {
		return s.Limit
	}
	// Smaller rungs must not count as a pass for the caller's bounds.
	if s.narrowed != everything || TooLarge(s.Limit) {
		s.certified = nil
		return s.Limit
	}
	if !s.everyEFF {
		s.horizon = max(horizon, s.horizon)
	}
	s.top = max(horizon, s.horizon)
	s.slack = max(s.slack, least.EOT-s.top-s.within)
	s.atTop = false
	err := s.climb(ctx, func() bool { return false }, nil)
	if !s.atTop {
		s.certified = nil
	}
	return err
}

// fillGaps searches at the horizons that the ladder has skipped, with as much work again. A violation that
// comes and goes, such as one of a periodic protocol, can be absent at every rung.
func (s *search) fillGaps(ctx context.Context) {
	skippedNone := s.everyEFF && s.OpenEFF
	if !s.eventual || !s.passes() || skippedNone {
		return
	}
	ctx, cancel := meter.WithLimit(ctx, s.exactWork)
	defer cancel()
	reached, slack := s.horizon, s.slack
	for s.horizon = max(s.first.EFF, 1); s.horizon < reached; s.horizon++ {
		if v, err := s.settle(ctx, false); err != nil {
			break
		} else if v.Kind == verify.Counterexample && !s.outlasted() {
			s.found = v
			return
		}
	}
	s.horizon, s.slack = reached, slack
}

// climb certifies growing bounds until it finds a counterexample, or has enough. It returns the limit
// that stopped it, if any. Unless available is nil, it begins only rungs that are likely to fit in that work.
func (s *search) climb(ctx context.Context, enough func() bool, available func() meter.Work) error {
	top := s.top
	var costs pace
	var tooLarge error
	oversized := 0 // the horizon at which that size limit was exceeded
	for passed := 0; !enough(); {
		var work meter.Work
		v, err := s.settle(meter.Counting(ctx, &work), false)
		if err == nil {
			costs.record(s.horizon, work)
		}
		switch {
		case errors.Is(err, errPostponed) && s.narrow():
			continue
		case errors.Is(err, errEndsEarly) && passed > 0: // the given EOT needs an earlier EFF
			top = s.horizon - 1
		case TooLarge(err) && passed > 0 && s.horizon > passed+1: // a smaller step may fit
			oversized, tooLarge = s.horizon, err
		case err != nil:
			return err
		case v.Kind == verify.Counterexample && s.outlasted():
			return &obligation.SlowError{}
		case v.Kind == verify.Counterexample:
			s.found = v
			return nil
		case s.narrowed == everything:
			passed = s.horizon
			s.certified = append(s.certified, v)
			s.rungSpace = s.probed
		default:
			passed = s.horizon
		}
		s.atTop = passed >= top
		if s.atTop && s.OpenEOT {
			return meter.ErrExhausted
		} else if s.atTop {
			return nil
		}
		s.horizon = min(s.next(passed), top)
		if tooLarge != nil {
			s.horizon = passed + 1
		}
		if s.horizon == oversized {
			return tooLarge
		}
		if available == nil {
			continue
		}
		likely := costs.furthest(s.horizon, available())
		s.horizon = max(likely, passed+1)
		if likely <= passed && s.canGuide() && !enough() {
			return cmp.Or(tooLarge, meter.ErrExhausted)
		}
	}
	return nil
}

// next returns the horizon that follows a certified one.
func (s *search) next(horizon int) int {
	if s.everyEFF && s.OpenEFF {
		return horizon + 1
	}
	return horizon + (horizon+1)/2
}

// narrow moves to the next smaller problem, and reports whether there is one.
func (s *search) narrow() bool {
	s.slack = 1
	if s.narrowed == safetyOnly || (s.narrowed == earlyInputs && s.safety() == nil) {
		return false
	}
	s.narrowed++
	return true
}

// settle searches at the current horizon, and adds slack for as long as the counterexample only ends too
// early. It returns a certified verdict, a lasting counterexample, or an error.
func (s *search) settle(ctx context.Context, minimal bool) (*verify.Verdict, error) {
	for postponements, previous := 0, 0; postponements < maxPostponements; {
		spec := s.rung()
		v, later, err := s.probe(ctx, spec, minimal)
		if err != nil {
			return nil, err
		}
		if later.Clears == 0 {
			if v.Kind == verify.Counterexample {
				s.noteFuture(later)
			}
			return v, nil
		}
		if !s.OpenEOT {
			return nil, errEndsEarly
		}
		s.slack += max(later.Clears-spec.EOT, s.slack/4)
		// Growing geometrically tells a long chain of choices from an endless one in few steps.
		if previous > 0 && lastEvent(v.Findings[0].Scenario) > max(s.named, s.horizon+s.within, (previous+s.horizon)/2) {
			postponements++
			s.slack += s.slack / 2
		}
		previous = spec.EOT
	}
	return nil, errPostponed
}

// probe runs one bounded search, and continues its counterexample. It records a fatal error.
func (s *search) probe(ctx context.Context, spec failure.Spec, minimal bool) (v *verify.Verdict, later obligation.Future, err error) {
	s.report(spec)
	p, o, err := s.bind(ctx, spec)
	if err != nil {
		s.noteGrowth(err)
		return nil, later, err
	}
	o.Progress = func(e verify.Event) {
		if s.Options.Progress != nil {
			s.Options.Progress(e)
		}
		if g := e.Growth; e.Kind == verify.Grounding && g.Largest != "" && g.Time > 1 {
			s.grows(g.Largest, datalog.Position{})
		}
	}
	o.NoMinimize = !minimal
	o.Earliest = true
	o.Properties = !s.verdictOnly
	if s.narrowed == earlyInputs {
		o.Spec.Inputs = inputsUntil(p, max(s.horizon, s.named))
	}
	w, err := verify.NewSearchWorld(p, o)
	if err != nil {
		return nil, later, err
	}
	s.probed = evaluation{}
	v, err = w.Verify(ctx, o)
	s.probed = evaluation{s.Program, w.Evaluated(), s.Nodes}
	if fatal(err) {
		s.err = &Error{spec, err}
	}
	if v == nil {
		return nil, later, cmp.Or(context.Cause(ctx), err)
	}
	s.bound[v] = p
	s.noteSafeRounds(v)
	if v.Kind == verify.Counterexample { // a stopped search can have one too
		var unfinished error
		later, unfinished = s.pursue(ctx, s.violationOf(v))
		err = cmp.Or(err, unfinished)
	}
	if err != nil {
		return nil, later, cmp.Or(context.Cause(ctx), err)
	}
	if v.Kind == verify.Certified || later.Clears > 0 {
		meter.Charge(ctx, sizeWork*meter.Work(v.Size.Nodes+v.Size.Question.Clauses))
	}
	return v, later, cmp.Or(context.Cause(ctx), err)
}

func (s *search) report(spec failure.Spec) {
	if s.recovers && !s.attempted {
		return // SearchingRecovery stays
	}
	text := s.afterCertified(fmt.Sprint("searching under ", spec))
	if s.found != nil {
		text = fmt.Sprint("minimizing a counterexample under ", spec)
	}
	if s.Simulated.Growing != "" {
		text += "; the largest relation is " + s.Simulated.Growing
	}
	s.progress(text)
}

// afterCertified begins a progress line with the best answer so far.
func (s *search) afterCertified(step string) string {
	if !s.passes() {
		return step
	}
	return fmt.Sprintf("certified for %d rounds; %s", s.largest().Spec.EOT, step)
}

// noteGrowth records the relation that made the inputs too many to list.
func (s *search) noteGrowth(err error) {
	if listing, failed := errors.AsType[*datalog.ListingError](err); failed && listing.Relation != "" {
		s.grows(listing.Relation, listing.Pos)
	} else if limit, failed := errors.AsType[*eval.LimitError](err); failed && len(limit.Largest) > 0 {
		s.grows(limit.Largest[0].Name, datalog.Position{})
	}
}

func (s *search) grows(relation string, at datalog.Position) {
	if id, declared := s.Program.Lookup(relation); declared && !at.IsValid() {
		at = s.Program.Defined(id)
	}
	s.Simulated.Growing, s.Simulated.GrowingPos = relation, at
}

// options returns the options for a search or a run under some bounds.
func (p Problem) options(spec failure.Spec) verify.Options {
	// Only the built-in solver counts its work.
	return verify.Options{Spec: spec, Nodes: p.Nodes, Outcomes: p.Outcomes, MaxFacts: p.MaxFacts, Solver: solver.CDCL}
}

// bind returns the program with its inputs for some bounds, and the options for a search of it.
func (s *search) bind(ctx context.Context, spec failure.Spec) (*datalog.Program, verify.Options, error) {
	o := s.options(spec)
	source := s.Program
	if s.narrowed == safetyOnly {
		source = s.safety()
	}
	if err := cmp.Or(context.Cause(ctx), spec.Validate(len(s.Nodes))); err != nil {
		return nil, o, err
	}
	p, err := source.WithChoicesContext(ctx, o.Nodes, spec)
	if err != nil {
		return nil, o, err
	}
	o.Spec.Inputs = p.Choices()
	for _, in := range p.Inputs {
		meter.Charge(ctx, sizeWork*meter.Work(len(in.Times)))
	}
	return p, o, nil
}

// inputsUntil returns the inputs of a program without the later times of its may clauses.
func inputsUntil(p *datalog.Program, last int) *failure.Inputs {
	list := slices.Clone(p.Choices().List())
	for i, in := range p.Inputs {
		if c := p.Relations[in.Relation].Choice; c == nil || c.Optional {
			kept, _ := slices.BinarySearch(in.Times, last+1)
			list[i].Times = in.Times[:max(kept, 1)] // an input needs a time
		}
	}
	return failure.NewInputs(list)
}
