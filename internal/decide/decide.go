package decide

import (
	"cmp"
	"context"
	"errors"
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
	evidence
	schedule
	progress func(string)
	// verdictOnly skips vacuity and claims.
	verdictOnly bool
	// terse skips the partial proofs and the notes of a pass.
	terse bool
	// recoverySearch is [Options.Recovery].
	recoverySearch RecoverySearch

	eventual bool // some invariant needs time to recover
	within   int  // the largest bound of a transient relation
	everyEFF bool // a later EFF can hide a violation
	named    int  // the latest time that the program or the failure model names
	reach    int  // see clock.Reach

	// The next rung allows faults for horizon rounds, and then slack rounds for recovery.
	horizon, slack int
	top            int          // the last horizon
	first          failure.Spec // the first rung
	atTop          bool         // the last horizon is certified

	guidance guidance

	samples samples
	// The evaluations of the latest bounded search, the largest certified rung, and safeRung.
	probed, rungSpace, safeSpace evaluation

	unwitnessed *prove.Result                        // see witnessClaims
	bound       map[*verify.Verdict]*datalog.Program // see Answer.Bound
	err         error                                // see fatal
}

func newSearch(p Problem) *search {
	traits := implies.For(p.Program, p.Nodes)
	s := &search{Problem: p, eventual: !traits.LaterEOT(), everyEFF: !traits.LaterEFF(), progress: func(string) {}}
	s.Asked = p
	s.named = max(lastNamed(p.Program), p.Spec.CrashUntil)
	s.within = longestBound(p.Program)
	s.bound = map[*verify.Verdict]*datalog.Program{}
	if !p.open() {
		s.first = p.Spec
		return s
	}
	s.Spec.Inputs = nil
	// EFF 0 means "no message faults", but it would also exempt every transient tuple that appears after
	// time 1. So those faults are disabled instead, if the failure model can express that.
	if p.OpenEOT && !p.OpenEFF && p.Spec.EFF <= 1 && p.Program.Transients != nil {
		s.exempts = NeedsEFF(p.Program, p.Spec)
		if !s.exempts {
			s.Spec = Effective(s.Spec)
			s.OpenEFF = true
		}
	}
	// No protocol can react to a crash at EOT, so crashes must end with the other faults.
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
	s.first = s.rung()
	s.reach = min(clock.Reach(p.Program), dedalus.LargestEOT/8)
	s.top = s.lastHorizon(DefaultEffort)
	return s
}

// Decide finds a minimal counterexample, proves that there is none, or certifies the given bounds or the
// largest ones that it can. If the context ends, it returns the best answer so far.
func Decide(ctx context.Context, p Problem, o Options) (*Answer, error) {
	o.Effort = min(cmp.Or(o.Effort, DefaultEffort), MaxEffort)
	return decideWithin(ctx, p, o, meter.Work(o.Effort)*meter.Second)
}

func decideWithin(ctx context.Context, p Problem, o Options, work meter.Work) (*Answer, error) {
	if err := p.Outcomes.Check(p.Program); err != nil && p.open() {
		return nil, err
	}
	s := newSearch(p)
	s.Effort = o.Effort
	s.NoProof = o.NoProof
	s.recoverySearch = o.Recovery
	s.Seed = cmp.Or(o.Seed, s.Seed)
	if o.Progress != nil {
		s.progress = o.Progress
	}
	s.top = s.lastHorizon(s.Effort)
	if o.Least != nil {
		s.terse = true
		s.top = max(s.horizonOf(*o.Least), s.reach+modestRounds)
	}
	s.race(ctx, work)
	if o.Least != nil && !s.decided() && s.simulated == nil {
		s.Limit = s.cover(ctx, *o.Least)
	}
	// The audit can add violations, so it comes first. After resolve, each is a counterexample, has cleared, or
	// keeps certified bounds from being a pass.
	s.audit(ctx)
	s.resolve(ctx)
	if err := s.conclude(ctx, o); err != nil {
		return nil, err
	}
	return s.answer(), nil
}

// decided reports whether an exact search has the answer.
func (s *search) decided() bool {
	return s.answered || s.proof != nil || s.found != nil || s.err != nil
}

// starved reports whether the end of the effort has stopped a search that could give a better answer.
func (s *search) starved() bool {
	if s.Unresolved != nil {
		return errors.Is(s.Limit, meter.ErrExhausted)
	}
	canPass := !s.refuted && !s.exempts && s.narrowed == everything
	return s.exactWork > s.work && canPass && !s.decided() && s.simulated == nil
}

// answer publishes the evidence.
func (s *search) answer() *Answer {
	if s.found != nil || s.proof != nil {
		s.NoProof, s.NoSteps = "", ""
		s.Capped = nil
	}
	if s.proof != nil {
		s.Safe = nil
		s.Lasts = 0
	}
	if s.starved() {
		s.SuggestedEffort = min(5*s.Effort, MaxEffort)
	}
	if lacksRecovery(s.proof) {
		s.Eventual = s.proof
	} else {
		s.Proof = s.proof
	}
	s.Simulated = s.sampled()
	s.Bound = s.bound[s.Verdict]
	s.Elapsed = time.Since(s.start)
	if !s.open() {
		s.Simulated.Elapsed = s.Elapsed
	}
	s.graded = s.evidence
	// The answer keeps the search alive.
	s.probed, s.rungSpace, s.safeSpace = evaluation{}, evaluation{}, evaluation{}
	if s.Verdict != nil {
		Apply(&s.Answer, s.Verdict)
	}
	return &s.Answer
}

// lastNamed returns the latest constant time in a program.
func lastNamed(p *datalog.Program) int {
	return min(clock.LastNamed(p), dedalus.LargestEOT/8) // several multiples of it must be valid times
}
