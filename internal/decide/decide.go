package decide

import (
	"cmp"
	"context"
	"errors"
	"time"

	"molly/internal/base/meter"
	"molly/internal/spec/obstacle"
	"molly/verify/prove"
)

// Decide finds a counterexample, proves that there is none, or certifies the given bounds or the
// largest ones that it can. If the context ends, it returns the best answer so far. That is no pass
// before package doubt has settled it.
func Decide(ctx context.Context, p Problem, o Options) (*Answer, error) {
	p.Observer = nil // the copies of the problem belong to other searches
	if o.Proof != nil {
		a, err := onlyProve(ctx, p, o)
		return withheld(a), err
	}
	if o.EffortIfLarge > 0 && p.isLarge(ctx) {
		runs := OnlyRuns(o.EffortIfLarge)
		runs.Observer, runs.Stored = o.Observer, o.Stored
		o = runs
	}
	o.Modest = o.Modest || o.Prompt
	o.Effort = min(cmp.Or(o.Effort, DefaultEffort), MaxEffort)
	a, err := decideWithin(ctx, p, o, cmp.Or(o.Work, workOf(o.Effort)))
	return withheld(a), err
}

func decideWithin(ctx context.Context, p Problem, o Options, work meter.Work) (*Answer, error) {
	if err := p.Outcomes.Check(p.Program); err != nil && p.IsOpen() {
		return nil, err
	}
	for s := newScheduler(p); ; {
		counted := meter.Counting(ctx, &s.budget.spent)
		s.decide(counted, o, max(work-s.budget.spent, 0))
		c := newConclusion(s)
		if err := c.conclude(counted, o); err != nil {
			return nil, err
		}
		s.status.conclude(c.Verdict)
		p.leastRounds = s.misjudged(counted, c.Verdict)
		if p.leastRounds == 0 {
			return c.answer(o.Effort), nil
		}
		previous := s
		s = newScheduler(p)
		s.inherit(previous)
	}
}

// decide runs the searches, and checks their findings.
func (s *scheduler) decide(ctx context.Context, o Options, work meter.Work) {
	s.known.lacksProof(obstacle.OrStated(nil, o.NoProof))
	s.prover.recovery, s.prover.smaller = o.Recovery, o.Smaller
	s.stored = o.Stored
	s.problem.Seed = cmp.Or(o.Seed, s.problem.Seed)
	s.status.send, s.status.observer = o.Progress, o.Observer
	s.status.report()
	s.deepening.setLastHorizon(o.Effort)
	if o.Least != nil {
		s.deepening.last = max(s.deepening.horizonOf(*o.Least), s.problem.reach+modestRounds)
	}
	s.race(ctx, work, o.searches())
	if !s.plan.has(wholeDeepening) && !s.known.decided() {
		s.known.stoppedBy(cmp.Or(context.Cause(ctx), errLarge))
	}
	if o.Least != nil && !s.known.decided() && s.known.simulated == nil {
		s.known.stoppedBy(s.deepening.cover(ctx, *o.Least))
	}
	// The audit and the witnesses can add violations, so they come first. After resolve, each is a
	// counterexample, has cleared, or keeps certified bounds from being a pass.
	s.status.report()
	s.audit(ctx)
	s.status.report()
	if s.plan.has(coverageSearch) {
		s.replayGuidedRuns(ctx)
	}
	if s.plan.has(witnessSearch) && !s.deepening.atLast {
		s.searchWitnesses(ctx)
	}
	s.status.report()
	s.resolve(ctx)
	s.status.report()
}

// starved reports whether the end of the effort has stopped a search that could give a better answer.
func (c *conclusion) starved() bool {
	if c.Unresolved != nil {
		return errors.Is(c.known.limit, meter.ErrExhausted)
	}
	canPass := !c.known.refuted && !c.known.exempts && c.known.narrowed == everything
	usedUp := c.problem.IsOpen() && c.budget.exact+c.budget.sampled > c.budget.turnsWork()
	return usedUp && canPass && !c.known.decided() && c.known.simulated == nil
}

// answer publishes the findings.
func (c *conclusion) answer(effort int) *Answer {
	a, known, attempt := c.Answer, c.known, cmp.Or(c.known.attempt, &prove.Result{})
	a.Asked, a.Effort, a.Settled = c.problem.asked, effort, c.problem.settled
	a.Limit, a.Beyond = known.limit, known.beyond
	a.Repeats, a.Loops = known.repeats, known.loops
	if known.found == nil && known.proof == nil {
		a.obstacles = ObstaclesOf(attempt)
		a.obstacles.Proof = cmp.Or(known.withdrawn, known.noProof)
		a.NoProof, a.Growing = obstacle.Text(a.obstacles.Proof), attempt.Growing
	}
	switch {
	case known.proof != nil:
		a.Theorems = []*Theorem{a.Asked.state(&Theorem{Proof: known.proof, Decided: known.proof.Properties})}
		a.RecoveryUnfinished = lacksRecovery(known.proof) && c.turns.prover.recoveryCut
	case c.assessed:
		a.Theorems, a.Lasts = known.partTheorems(), known.lasts
	default:
		a.Theorems, a.Lasts = withoutNil(known.safe), known.lasts
	}
	if c.starved() {
		a.SuggestedEffort = min(5*effort, MaxEffort)
	}
	a.Simulated = known.sampled()
	a.Bound = c.problem.bound[a.Verdict]
	a.Elapsed, a.spent = time.Since(c.turns.start), c.budget.spent
	if !c.problem.IsOpen() {
		a.Simulated.Elapsed = a.Elapsed
	}
	a.graded = known.evidence
	a.onlySampled = !c.turns.plan.has(wholeDeepening)
	if a.Verdict != nil {
		a.Verdict.Work = a.spent
		a.qualify()
	}
	if c.sampledOnly {
		a.Verdict.Simulated = &a.Simulated
	}
	return &a
}
