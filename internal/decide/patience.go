package decide

import (
	"context"

	"molly/internal/base/meter"
	"molly/internal/spec/obligation"
	"molly/verify"
)

// A search sees many violations, and follows each only until it seems stuck. If its state grows,
// that is a guess. This file tests the guess once, for the counterexample that is to be reported.

// misjudged follows the counterexample much further. If it does not stay stuck, misjudged returns
// the number of rounds that show this, and otherwise 0.
func (s search) misjudged(ctx context.Context, v *verify.Verdict) (rounds int) {
	refuted := v != nil && v.Kind == verify.Counterexample
	if !refuted || !s.open() || s.known.lasts == 0 || s.known.repeats || s.known.loops {
		return 0
	}
	subject, err := s.subject(Run{Spec: v.Spec, Faults: v.Findings[0].Scenario})
	if err != nil || s.violationOf(v).final {
		return 0
	}
	subject.Further = min(max(s.budget.work/furtherPart, furtherWork), left(s.budget.work, s.budget.spent))
	ctx, cancel := meter.WithLimit(ctx, subject.Further)
	defer cancel()
	guess := obligation.Future{Lasts: s.known.lasts, Rounds: s.known.lasts, Steady: s.known.lasts / 2}
	later, _ := obligation.FollowFurther(ctx, subject, guess) // it sets Resumes with any error
	if later.Resumes > s.patience {
		return later.Resumes
	}
	s.known.lasts = max(s.known.lasts, later.Lasts)
	return 0
}

// inherit takes over from a search that has misjudged a run. Its violations stay recorded until
// they are followed with more patience.
func (s search) inherit(hasty search) {
	s.budget.spent = hasty.budget.spent
	s.bound = hasty.bound
	for _, v := range hasty.known.violations {
		if !v.certain() && v.limit == nil {
			v.limit = meter.ErrExhausted
		}
		s.known.violations = append(s.known.violations, v)
	}
}
