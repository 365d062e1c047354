package decide

import (
	"context"

	"molly/internal/base/meter"
	"molly/internal/spec/obligation"
	"molly/verify"
)

// A search sees many violations, and follows each only until it seems stuck. If its state grows,
// that is a guess. This file tests the guess once, for the counterexample that is to be reported.

// furtherPart divides the effort to give the most work for that test.
const furtherPart = 10

// misjudged follows the counterexample much further. If it does not stay stuck, misjudged returns
// the number of rounds that show this, and otherwise 0.
func (s *search) misjudged(ctx context.Context) (rounds int) {
	refuted := s.Verdict != nil && s.Verdict.Kind == verify.Counterexample
	if !refuted || !s.open() || s.Lasts == 0 || s.Repeats || s.Loops {
		return 0
	}
	subject, err := s.subject(Run{Spec: s.Verdict.Spec, Faults: s.Verdict.Findings[0].Scenario})
	if err != nil || s.violationOf(s.Verdict).final {
		return 0
	}
	subject.Further = min(max(s.work/furtherPart, furtherWork), left(s.work, s.spent))
	ctx, cancel := meter.WithLimit(ctx, subject.Further)
	defer cancel()
	guess := obligation.Future{Lasts: s.Lasts, Rounds: s.Lasts, Steady: s.Lasts / 2}
	later, _ := obligation.FollowFurther(ctx, subject, guess) // it sets Resumes with any error
	if later.Resumes > s.patience {
		return later.Resumes
	}
	s.Lasts = max(s.Lasts, later.Lasts)
	return 0
}

// inherit takes over from a search that has misjudged a run. Its violations stay recorded until
// they are followed with more patience.
func (s *search) inherit(hasty *search) {
	s.spent = hasty.spent
	s.bound = hasty.bound
	for _, v := range hasty.violations {
		if !v.certain() && v.limit == nil {
			v.limit = meter.ErrExhausted
		}
		s.violations = append(s.violations, v)
	}
}
