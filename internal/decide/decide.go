package decide

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"molly/datalog"
	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/spec/clock"
	"molly/internal/spec/implies"
	"molly/verify"
	"molly/verify/prove"
)

// search is the state of one call of Decide. Its tasks never run at the same time.
type search struct {
	Problem
	Answer
	progress func(string)
	// verdictOnly skips vacuity and claims.
	verdictOnly bool

	eventual bool // some invariant needs time to recover
	within   int  // the largest bound of a transient relation
	everyEFF bool // a later EFF can hide a violation
	named    int  // the latest time that the program or the failure model names
	reach    int  // see clock.Reach
	// exempts means that the given EFF leaves the tuples of transient relations after time 1 unchecked.
	exempts bool
	// unprovable skips the proof. refuted means that it has a counterexample, which no bounds confirm.
	unprovable, refuted bool

	// The next rung allows faults for horizon rounds, and then slack rounds for recovery.
	horizon, slack int
	top            int          // the last horizon
	first          failure.Spec // the first rung
	atTop          bool         // the last horizon is certified
	narrowed       narrowing
	certified      []*verify.Verdict                    // by growing horizon
	found          *verify.Verdict                      // a counterexample that no longer run clears
	exactWork      meter.Work                           // of the ladder and the proof
	simulated      *violation                           // a random run that no longer run clears
	violations     []*violation                         // all that were seen, and that no longer run has cleared
	unwitnessed    *prove.Result                        // see witnessClaims
	bound          map[*verify.Verdict]*datalog.Program // see Answer.Bound
	err            error                                // see fatal
}

func newSearch(p Problem) *search {
	traits := implies.For(p.Program, p.Nodes)
	s := &search{Problem: p, eventual: !traits.LaterEOT(), everyEFF: !traits.LaterEFF(), progress: func(string) {}}
	s.Spec.Inputs, s.named = nil, max(lastNamed(p.Program), p.Spec.CrashUntil)
	s.within, s.bound = longestBound(p.Program), map[*verify.Verdict]*datalog.Program{}
	// EFF 0 means "no message faults", but it would also exempt every transient tuple that appears after
	// time 1. So those faults are disabled instead, if the failure model can express that.
	if p.OpenEOT && !p.OpenEFF && p.Spec.EFF <= 1 && p.Program.Transients != nil {
		s.exempts = NeedsEFF(p.Program, p.Spec)
		if !s.exempts {
			s.Spec, s.OpenEFF = Effective(s.Spec), true
		}
	}
	s.Settled = s.eventual && s.Spec.Crashes > 0 && s.Spec.CrashUntil == 0
	switch {
	case !s.OpenEFF:
		s.horizon = max(s.Spec.EFF, 1)
	case s.everyEFF || !s.OpenEOT:
		s.horizon = 1
	default:
		s.horizon = 2
	}
	if s.eventual {
		s.slack = 1
	}
	s.first, s.reach = s.rung(), min(clock.Reach(p.Program), dedalus.LargestEOT/8)
	s.top = s.lastHorizon(DefaultEffort)
	return s
}

// Decide finds a minimal counterexample under some bounds, proves that there is none, or certifies the
// largest bounds that it can. If the context ends, it returns the best answer so far.
func Decide(ctx context.Context, p Problem, o Options) (*Answer, error) {
	o.Effort = min(cmp.Or(o.Effort, DefaultEffort), MaxEffort)
	return decideWithin(ctx, p, o, meter.Work(o.Effort)*meter.Second)
}

func decideWithin(ctx context.Context, p Problem, o Options, work meter.Work) (*Answer, error) {
	if err := p.Outcomes.Check(p.Program); err != nil {
		return nil, err
	}
	s, start := newSearch(p), time.Now()
	s.Effort = o.Effort
	if o.Progress != nil {
		s.progress = o.Progress
	}
	s.top, s.NoProof, s.unprovable = s.lastHorizon(s.Effort), o.NoProof, o.NoProof != ""
	if o.Least != nil {
		s.top = max(s.horizonOf(*o.Least), s.reach+modestRounds)
	}
	s.race(ctx, work, 1, work/simulationPart)
	if o.Least != nil && !s.decided() && s.simulated == nil {
		s.Limit = s.cover(ctx, *o.Least)
	}
	s.audit(ctx)

	limited, cancel := meter.WithLimit(ctx, work)
	defer cancel()
	var modest *verify.Verdict
	if o.Modest && s.err == nil && s.found == nil && s.simulated == nil && (s.Proof != nil || s.passes()) {
		modest = s.modest(limited)
	}
	s.resolve(ctx, work)
	switch {
	case s.err != nil:
	case s.found != nil:
		s.Verdict = s.minimize(limited, o.Fix, work)
	case s.simulated == nil && (s.Proof != nil || s.violations == nil):
		s.Verdict = modest
	}
	if s.err == nil && s.Verdict == nil {
		s.Verdict, s.err = s.conclude(limited)
	}
	if s.err == nil && s.Verdict.Kind == verify.Counterexample {
		simulated := s.Verdict.Simulated
		s.Verdict = s.withoutPassing(limited, s.Verdict)
		s.Verdict.Simulated = simulated
	}
	if s.err != nil {
		return nil, s.err
	}
	if cause := context.Cause(ctx); cause != nil && s.Proof == nil {
		s.Verdict.Insufficient = "the search ended early: " + DescribeLimit(cause)
	}
	s.Asked, s.Bound, s.Elapsed = p, s.bound[s.Verdict], time.Since(start)
	return &s.Answer, nil
}

const (
	// simulationPart divides the effort to give that of the random runs, which is in addition to it.
	simulationPart = 4
	// gracePart divides the effort to give the work of the exact searches if a random run finds a
	// counterexample. Theirs is minimal, so it is worth a short wait.
	gracePart = 32
)

// race lets the ladder, the proof and random runs take turns. The first two divide some work, of which the
// ladder gets share times as much.
func (s *search) race(ctx context.Context, work, share, simulationWork meter.Work) {
	exact, sampling := meter.NewBudget(work), meter.NewBudget(simulationWork)
	running, sampled := 2, false
	exactly := func(run func(context.Context) (decisive bool)) func(context.Context) bool {
		return func(ctx context.Context) bool {
			ctx, cancel := exact.Limit(meter.Counting(ctx, &s.exactWork))
			defer cancel()
			decisive := run(ctx)
			running--
			if running == 0 && TooLarge(s.Limit) {
				sampling.Take(exact) // only random runs can still tell anything
			} else if running == 0 && ctx.Err() == nil {
				sampling.Lower(work / gracePart) // the exact searches have ended by themselves
			}
			passes := running == 0 && s.passes() && (s.atTop || exercises(s.largest()))
			if passes && !sampled { // without a proof, a pass waits for the first turn of the random runs
				sampling.Lower(meter.Quantum)
			}
			return decisive || passes && sampled || running == 0 && s.simulated != nil
		}
	}
	climb := func(ctx context.Context) bool {
		s.Limit = s.climb(ctx, s.witnessClaims)
		if s.atTop && !s.witnessClaims() {
			s.fillGaps(ctx)
		}
		return s.decided()
	}
	random := func(ctx context.Context) bool {
		limited, cancel := sampling.Limit(ctx)
		defer cancel()
		sampled = true
		s.simulate(limited)
		if s.simulated != nil {
			exact.Lower(work/gracePart - s.exactWork)
		}
		return s.err != nil
	}
	outOfTurn, cancel := exact.Limit(meter.Counting(ctx, &s.exactWork))
	defer cancel()
	prove := func(ctx context.Context) bool { return s.prove(favoringSteps(ctx, outOfTurn)) }
	// Random runs come last, because an exact search decides most small problems in its first turn.
	turns := 0
	growing := func() meter.Work {
		turns++
		if turns > 5 { // the problem has turned out to be hard
			return 4 * meter.Quantum
		}
		return meter.Quantum
	}
	tasks := []meter.Task{
		{Run: exactly(climb), Share: meter.Quanta(2 * share)},
		{Run: exactly(prove), Share: meter.Quanta(2)},
		{Run: random, Share: growing},
	}
	meter.Interleave(ctx, tasks...)
	if s.Proof != nil && s.simulated != nil && s.simulated.final {
		s.err = &verify.InternalError{Text: "a random run contradicts the proof: " + failure.Names(s.simulated.faults)}
	}
	if s.found != nil || s.Proof != nil {
		s.Limit, s.NoProof = nil, ""
	} else if s.NoProof == "" {
		s.NoProof = DescribeLimit(cmp.Or(context.Cause(ctx), meter.ErrExhausted))
	}
}

// decided reports whether an exact search has the answer.
func (s *search) decided() bool { return s.Proof != nil || s.found != nil || s.err != nil }

// passes reports whether the ladder has certified the whole problem under some bounds.
func (s *search) passes() bool { return len(s.certified) > 0 && s.narrowed == everything }

func (s *search) largest() *verify.Verdict { return s.certified[len(s.certified)-1] }

// exercises reports whether no invariant of a verdict is vacuous, and every claim is reached.
func exercises(v *verify.Verdict) bool {
	return !v.Vacuous && len(v.PropertiesWith(verify.StatusHolds, verify.StatusReached)) == len(v.Properties)
}

// conclude returns the verdict of a search in which the solver has found no counterexample.
func (s *search) conclude(ctx context.Context) (*verify.Verdict, error) {
	if s.Proof != nil {
		return s.proofVerdict(ctx)
	}
	if s.simulated == nil && s.violations != nil {
		return s.unresolvedVerdict(ctx)
	}
	v, err := s.bestVerdict(ctx)
	tooHard := !s.atTop && s.Limit != nil && !errors.Is(s.Limit, errEndsEarly) && !errors.Is(s.Limit, errPostponed)
	if err == nil && !v.Grade().Passes() && (tooHard || v.Kind == verify.Counterexample) {
		v.Simulated = &s.Simulated
	}
	return v, err
}

func (s *search) bestVerdict(ctx context.Context) (*verify.Verdict, error) {
	if s.simulated != nil {
		return s.simulatedVerdict(ctx)
	}
	if s.passes() {
		v := s.largest()
		v.Insufficient = cmp.Or(v.Insufficient, s.shortcoming(v))
		return v, nil
	}
	p, err := s.Program.ForRuns(ctx, s.Nodes, s.first, nil)
	if err != nil {
		return nil, err
	}
	v := s.newVerdict(verify.Unknown, s.first, p)
	v.Reason = Postponed
	if s.narrowed == everything {
		v.Reason = DescribeLimit(s.Limit)
	}
	return v, nil
}

// Vacuous is one of the values of [verify.Verdict.Insufficient].
const Vacuous = "an invariant is vacuous under the largest bounds that were checked"

// shortcoming returns why the largest certified rung is no pass, or "".
func (s *search) shortcoming(v *verify.Verdict) string {
	slow := slices.IndexFunc(s.Program.Timers(), func(t datalog.Timer) bool { return t.After >= v.Spec.EOT })
	switch {
	case s.refuted:
		return Postponed
	case s.exempts:
		return "with this EFF, transient applies only to the tuples of time 1; leave out eff"
	case !exercises(v) && !v.ClaimsFail():
		return Vacuous
	case slow >= 0 && s.OpenEOT:
		return fmt.Sprintf("the largest bounds that were checked end before a timer can expire (%s)", s.Program.Timers()[slow].Pos.Short())
	}
	return ""
}

// newVerdict returns a verdict that does not come from a bounded search. p has the inputs of spec.
func (s *search) newVerdict(kind verify.Kind, spec failure.Spec, p *datalog.Program) *verify.Verdict {
	spec.Inputs = p.Choices()
	v := &verify.Verdict{Kind: kind, Spec: spec, Nodes: s.Nodes, Strategy: verify.IC3, OnlyClaims: p.OnlyClaims()}
	v.Combinations = spec.Combinations(len(s.Nodes))
	if !p.Unlisted() {
		v.Scenarios = spec.Scenarios(s.Nodes)
	}
	s.bound[v] = p
	return v
}

// A modest rung allows faults and inputs for modestRounds, unless it already has modestFirings.
const (
	modestRounds  = 12
	modestFirings = 10_000
)

// reactionRounds is the time that a protocol gets to react to its last fact or input.
const reactionRounds = 6

// modest returns a small rung that exercises every property, or nil. It is long enough to expose most
// mistakes in an edited spec, and lets an edited spec recover more slowly.
func (s *search) modest(ctx context.Context) *verify.Verdict {
	if s.Proof != nil && s.Program.OnlyClaims() {
		return nil // the bounds of the proof's witnesses suffice
	}
	active, lastStart := activeUntil(ctx, s.Problem, s.first, nil), 1
	for _, in := range s.Program.Inputs {
		lastStart = max(lastStart, in.Times[0])
	}
	if lastStart > 1 { // the failure-free run has no inputs, so it does not show their effects
		active = max(active, lastStart+reactionRounds)
	}
	suffices := func(v *verify.Verdict) bool {
		rounds := v.Spec.EOT
		if s.OpenEFF {
			rounds = v.Spec.EFF
		}
		return exercises(v) && v.Spec.EOT >= active && (rounds >= max(active, modestRounds) || v.Size.Firings >= modestFirings)
	}
	if s.Proof != nil && s.Proof.Grounds().Grade() == verify.GradePass {
		s.slack, s.narrowed = max(s.slack, s.Proof.Recovery), everything
		_ = s.climb(ctx, func() bool { return slices.ContainsFunc(s.certified, suffices) }) // the proof stands
	}
	if !s.passes() {
		return nil
	}
	v := s.largest()
	if i := slices.IndexFunc(s.certified, suffices); i >= 0 {
		v = s.certified[i]
	}
	if !exercises(v) || s.Proof == nil && s.shortcoming(s.largest()) != "" {
		return nil
	}
	if s.eventual && s.OpenEOT {
		spec := v.Spec
		spec.EOT, spec.Inputs = spec.EOT+s.slack+2, nil
		if longer, _, err := s.probe(ctx, spec, false); err == nil && longer.Kind == verify.Certified && exercises(longer) {
			return longer
		}
	}
	return v
}

// lastNamed returns the latest constant time in a program.
func lastNamed(p *datalog.Program) int {
	return min(clock.LastNamed(p), dedalus.LargestEOT/8) // several multiples of it must be valid times
}
