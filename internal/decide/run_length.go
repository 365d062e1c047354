package decide

import (
	"context"

	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/spec/obligation"
	"molly/verify"
)

// A search sees many violations, and follows each only until it seems stuck. If its state grows,
// that is a guess. This file tests the guess once, for the counterexample that is to be reported.

// misjudged follows the counterexample much further. If it does not stay stuck, misjudged returns
// the number of rounds that show this, and otherwise 0.
func (s *scheduler) misjudged(ctx context.Context, v *verify.Verdict) (rounds int) {
	refuted := v != nil && v.Kind == verify.Counterexample
	if !refuted || !s.problem.IsOpen() || s.known.lasts == 0 || s.known.repeats || s.known.loops {
		return 0
	}
	subject, err := s.problem.subject(Run{Spec: v.Spec, Faults: v.Findings[0].Scenario})
	if err != nil || s.problem.violationOf(v).final {
		return 0
	}
	subject.Further = min(max(s.budget.effort/followPart, furtherWork), s.budget.left())
	ctx, cancel := meter.WithLimit(ctx, subject.Further)
	defer cancel()
	ctx, end := worktrace.Begin(ctx, "longer runs")
	defer end()
	guess := obligation.Future{Lasts: s.known.lasts, Rounds: s.known.lasts, Steady: s.known.lasts / 2}
	later, _ := obligation.FollowFurther(ctx, subject, guess) // it sets Resumes with any error
	if later.Resumes > s.problem.leastRounds {
		return later.Resumes
	}
	s.known.lastsUntil(later.Lasts)
	return 0
}

// inherit takes over from a search that has misjudged a run. Its violations stay recorded until
// they are followed further.
func (s *scheduler) inherit(previous *scheduler) {
	s.budget.spent = previous.budget.spent
	s.problem.bound = previous.problem.bound
	if previous.known.refuted {
		s.known.notePostponement()
	}
	for _, v := range previous.known.violations {
		limit := v.limit
		if !v.certain() && limit == nil {
			limit = meter.ErrExhausted
		}
		s.known.postpone(v, limit)
	}
}
