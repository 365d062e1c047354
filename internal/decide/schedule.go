package decide

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"molly/failure"
	"molly/internal/base/meter"
	"molly/verify"
)

// scheduler lets the searches of one problem take turns. They never run at the same time, and know
// of each other only through their findings.
type scheduler struct {
	search
	ladder *ladder // it certifies the bounds of the answer
	prover *prover
	guide  *guide

	running     int  // the engines of the account effort that have not ended
	begun       bool // some engine has had a turn
	ladderEnded bool
	timed       bool // the context has a deadline
	start       time.Time
	early       *verify.Verdict // a counterexample that was shrunk before the timeout, or nil
}

func newScheduler(p Problem) *scheduler {
	s := newSearch(p)
	return &scheduler{search: s, ladder: newLadder(s), prover: &prover{search: s}, guide: &guide{search: s}}
}

// race lets the engines that apply take turns.
func (s *scheduler) race(ctx context.Context, work meter.Work, engines []engine) {
	s.budget.work = work
	s.start = time.Now()
	s.budget.effortLeft = meter.NewBudget(work)
	s.budget.extraLeft = meter.NewBudget(work / extraPart)
	_, s.timed = ctx.Deadline()
	outOfTurn, cancel := s.budget.charging(ctx, effort)
	defer cancel()
	s.budget.outOfTurn = outOfTurn
	var tasks []meter.Task
	for _, e := range engines {
		if e.applies {
			tasks = append(tasks, s.task(e))
		}
	}
	meter.Interleave(s.status.publishingShare(ctx, s.budget), tasks...)
	if !s.begun { // the context had ended, and the first engine reports that limit
		tasks[0].Run(ctx)
	}
	// The searches check each other: no pass can stand beside a violation that no longer run clears.
	holds := s.known.proof != nil || (s.known.bounded != nil && s.known.bounded.Kind == verify.Certified)
	if i := slices.IndexFunc(s.known.violations, func(v *violation) bool { return v.final }); holds && i >= 0 {
		s.known.err = &verify.InternalError{Text: "a run contradicts the pass: " + failure.Names(s.known.violations[i].faults)}
	}
	if s.known.found != nil || s.known.proof != nil {
		s.known.limit = nil
	} else if s.known.noProof == "" {
		s.known.noProof = DescribeLimit(cmp.Or(context.Cause(ctx), meter.ErrExhausted))
	}
}

func (s *scheduler) task(e engine) meter.Task {
	if e.account == effort {
		s.running++
	}
	run := func(turn context.Context) bool {
		s.begun = true
		ctx, cancel := s.budget.charging(turn, e.account)
		defer cancel()
		e.run(ctx)
		if e.account == effort {
			s.running--
			if s.running == 0 {
				s.limitExtra(ctx.Err() != nil)
			}
		}
		// The counterexample of a random run stands once no exact search can offer a minimal one.
		unrivaled := s.open() && s.running == 0 && s.known.simulated != nil
		return s.known.decided() || unrivaled
	}
	return meter.Task{Run: run, Share: func() meter.Work { return e.share() * meter.Quantum }}
}

// limitExtra decides how long the other engines continue after the exact searches have ended.
func (s *scheduler) limitExtra(exhausted bool) {
	switch {
	case s.known.passes() && s.ladder.atTop:
		s.budget.extraLeft.Lower(meter.Quantum - s.budget.extraWork) // without a proof, a pass waits for their first turn
	case s.known.passes() && s.Program.OnlyClaims() && s.known.largest().ClaimsFail():
		// They could only find an error, and there is no pass for it to contradict.
		s.budget.extraLeft.Lower(s.budget.work / gracePart)
	case TooLarge(s.known.limit):
		if !s.known.exercised() {
			s.budget.extraLeft.Take(s.budget.effortLeft) // only they can still tell anything
		}
	case !exhausted:
		s.budget.extraLeft.Lower(s.budget.work / gracePart)
	}
}

// searchLadder certifies growing bounds. Once the ladder can go no further, guided runs take its turns.
func (s *scheduler) searchLadder(ctx context.Context) {
	s.known.limit = s.ladder.climbWithinShare(ctx, s.guide.applies, func() {
		lent, cancel := meter.WithLimit(ctx, s.budget.work/lentPart)
		defer cancel()
		s.replaceLadder(lent)
	})
	if s.ladder.atTop && !s.known.witnessClaims() {
		s.ladder.fillGaps(ctx)
	}
	s.ladderEnded = true
	outgrown := errors.Is(s.known.limit, meter.ErrExhausted) || TooLarge(s.known.limit)
	if outgrown && !s.ladder.atTop {
		s.replaceLadder(ctx)
	}
}

func (s *scheduler) replaceLadder(ctx context.Context) {
	if !s.known.decided() && !s.known.recovers {
		s.status.announce("trying guided runs")
		s.searchGuided(ctx)
	}
}

func (s *scheduler) searchSafety(ctx context.Context) {
	(&safetyProver{search: s.search}).run(ctx, &s.prover.result)
}

func (s *scheduler) searchGuided(ctx context.Context) {
	if s.guide.run(ctx) {
		s.awaitRivals(ctx)
	}
}

func (s *scheduler) searchRandomly(ctx context.Context) {
	if newSimulation(s.search).run(ctx) {
		s.awaitRivals(ctx)
	}
}

// awaitRivals follows the counterexample of a run. It gives the exact searches a little longer to find a minimal one.
func (s *scheduler) awaitRivals(ctx context.Context) {
	if s.known.decided() {
		return
	}
	s.budget.effortLeft.Lower(s.budget.work/gracePart - s.budget.exactWork)
	if s.given() && s.known.limit == nil { // the exact search may continue until a timeout, which leaves no time to shrink
		early, err := s.minimizer().simulatedVerdict(ctx)
		s.early = early
		s.known.err = cmp.Or(s.known.err, err) // another search can have failed meanwhile
	}
}
