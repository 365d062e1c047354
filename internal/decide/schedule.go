package decide

import (
	"cmp"
	"context"
	"slices"
	"time"

	"molly/failure"
	"molly/internal/base/meter"
	"molly/verify"
)

const (
	// extraPart divides the effort to give the account extra.
	extraPart = 4
	// gracePart divides the effort to give the work of the exact searches if a random run finds a
	// counterexample. Theirs is minimal, so it is worth a short wait.
	gracePart = 32
)

// schedule is the state of the turns.
type schedule struct {
	work                  meter.Work // the whole effort
	effortLeft, extraLeft *meter.Budget
	exactWork, extraWork  meter.Work      // spent from those budgets
	running               int             // the engines of the account effort that have not ended
	begun                 bool            // some engine has had a turn
	outOfTurn             context.Context // charges the effort, but no turn
	start, halfTime       time.Time       // halfTime is zero without a deadline
}

// race lets the engines that apply take turns.
func (s *search) race(ctx context.Context, work meter.Work, engines []engine) {
	s.work = work
	s.start = time.Now()
	s.effortLeft = meter.NewBudget(work)
	s.extraLeft = meter.NewBudget(work / extraPart)
	if deadline, set := ctx.Deadline(); set {
		s.halfTime = s.start.Add(time.Until(deadline) / 2)
	}
	outOfTurn, cancel := s.charging(ctx, effort)
	defer cancel()
	s.outOfTurn = outOfTurn
	var tasks []meter.Task
	for _, e := range engines {
		if e.applies(s) {
			tasks = append(tasks, s.task(e))
		}
	}
	meter.Interleave(s.publishingShare(ctx), tasks...)
	if !s.begun { // the context had ended, and the first engine reports that limit
		tasks[0].Run(ctx)
	}
	// The searches check each other: no pass can stand beside a violation that no longer run clears.
	holds := s.proof != nil || (s.bounded != nil && s.bounded.Kind == verify.Certified)
	if i := slices.IndexFunc(s.violations, func(v *violation) bool { return v.final }); holds && i >= 0 {
		s.err = &verify.InternalError{Text: "a run contradicts the pass: " + failure.Names(s.violations[i].faults)}
	}
	if s.found != nil || s.proof != nil {
		s.Limit = nil
	} else if s.NoProof == "" {
		s.NoProof = DescribeLimit(cmp.Or(context.Cause(ctx), meter.ErrExhausted))
	}
}

// charging returns a context that ends once an account is used up.
func (s *search) charging(ctx context.Context, a account) (context.Context, context.CancelFunc) {
	switch a {
	case effort:
		return s.effortLeft.Limit(meter.Counting(ctx, &s.exactWork))
	case extra:
		return s.extraLeft.Limit(meter.Counting(ctx, &s.extraWork))
	}
	return ctx, func() {}
}

func (s *search) task(e engine) meter.Task {
	if e.account == effort {
		s.running++
	}
	run := func(turn context.Context) bool {
		s.begun = true
		ctx, cancel := s.charging(turn, e.account)
		defer cancel()
		e.run(s, ctx)
		if e.account == effort {
			s.running--
			if s.running == 0 {
				s.limitExtra(ctx.Err() != nil)
			}
		}
		// The counterexample of a random run stands once no exact search can offer a minimal one.
		unrivaled := s.open() && s.running == 0 && s.simulated != nil
		return s.decided() || unrivaled
	}
	return meter.Task{Run: run, Share: func() meter.Work { return e.share(s) * meter.Quantum }}
}

// limitExtra decides how long the other engines continue after the exact searches have ended.
func (s *search) limitExtra(exhausted bool) {
	switch {
	case s.passes() && s.ladder.atTop:
		s.extraLeft.Lower(meter.Quantum - s.extraWork) // without a proof, a pass waits for their first turn
	case s.passes() && s.Program.OnlyClaims() && s.largest().ClaimsFail():
		// They could only find an error, and there is no pass for it to contradict.
		s.extraLeft.Lower(s.work / gracePart)
	case TooLarge(s.Limit):
		if !s.passes() || !exercises(s.largest()) {
			s.extraLeft.Take(s.effortLeft) // only they can still tell anything
		}
	case !exhausted:
		s.extraLeft.Lower(s.work / gracePart)
	}
}
