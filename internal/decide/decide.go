package decide

import (
	"cmp"
	"context"
	"errors"
	"time"

	"molly/datalog"
	"molly/internal/base/meter"
	"molly/verify"
)

// search is what the engines of one call of Decide share. They never run at the same time.
type search struct {
	Problem
	traits
	Answer
	evidence
	schedule
	status status
	// verdictOnly skips vacuity and claims.
	verdictOnly bool
	// terse skips the partial proofs and the notes of a pass.
	terse bool

	// The engines whose state others read.
	ladder     *ladder // it certifies the bounds of the answer
	safeLadder *ladder // for only the never invariants; nil unless it has certified some bounds
	prover     *prover
	guide      *guide

	samples samples
	bound   map[*verify.Verdict]*datalog.Program // see Answer.Bound
	err     error                                // see fatal
}

func newSearch(p Problem) *search {
	s := &search{Problem: p, traits: traitsOf(p), bound: map[*verify.Verdict]*datalog.Program{}}
	s.Asked = p
	s.ladder = &ladder{search: s}
	s.prover = &prover{search: s}
	s.guide = &guide{search: s}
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
	s.ladder.begin()
	s.first = s.ladder.rung()
	return s
}

// Decide finds a minimal counterexample, proves that there is none, or certifies the given bounds or the
// largest ones that it can. If the context ends, it returns the best answer so far.
func Decide(ctx context.Context, p Problem, o Options) (*Answer, error) {
	o.Effort = min(cmp.Or(o.Effort, DefaultEffort), MaxEffort)
	return decideWithin(ctx, p, o, workOf(o.Effort))
}

func decideWithin(ctx context.Context, p Problem, o Options, work meter.Work) (*Answer, error) {
	if err := p.Outcomes.Check(p.Program); err != nil && p.open() {
		return nil, err
	}
	for s := newSearch(p); ; {
		counted := meter.Counting(ctx, &s.spent)
		if err := s.decide(counted, o, max(work-s.spent, 0)); err != nil {
			return nil, err
		}
		p.patience = s.misjudged(counted)
		if p.patience == 0 {
			return s.answer(), nil
		}
		hasty := s
		s = newSearch(p)
		s.inherit(hasty)
	}
}

// decide runs the engines, and sets the verdict.
func (s *search) decide(ctx context.Context, o Options, work meter.Work) error {
	s.Effort = o.Effort
	s.NoProof = o.NoProof
	s.prover.recovery = o.Recovery
	s.Seed = cmp.Or(o.Seed, s.Seed)
	s.status.send = o.Progress
	s.ladder.top = s.ladder.lastHorizon(s.Effort)
	if o.Least != nil {
		s.terse = true
		s.ladder.top = max(s.ladder.horizonOf(*o.Least), s.reach+modestRounds)
	}
	s.race(ctx, work, engines)
	if o.Least != nil && !s.decided() && s.simulated == nil {
		s.Limit = s.ladder.cover(ctx, *o.Least)
	}
	// The audit and the witnesses can add violations, so they come first. After resolve, each is a
	// counterexample, has cleared, or keeps certified bounds from being a pass.
	s.audit(ctx)
	s.searchWitnesses(ctx)
	s.resolve(ctx)
	return s.conclude(ctx, o)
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
	s.ladder, s.safeLadder, s.guide = nil, nil, nil
	if s.Verdict != nil {
		Apply(&s.Answer, s.Verdict)
	}
	return &s.Answer
}
