package decide

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/spec/implies"
	"molly/verify"
)

// leastForOthers is the work that the other invariants of a counterexample get together, unless its search was slow.
const leastForOthers = meter.Second / 4

// decideOthers searches briefly for each invariant that a counterexample leaves undecided. The bounds were chosen
// for that one run, so they are often too short for the violation of another invariant.
func (c *conclusion) decideOthers(ctx context.Context, v *verify.Verdict) {
	isOpen := func(q verify.PropertyVerdict) bool {
		return q.Status == verify.StatusUndecided && q.Kind != datalog.SometimesProperty
	}
	open := slices.DeleteFunc(slices.Clone(v.Properties), func(q verify.PropertyVerdict) bool { return !isOpen(q) })
	if len(open) == 0 {
		return
	}
	ctx, end := worktrace.Begin(ctx, "other invariants")
	defer end()
	work := min(max(leastForOthers, c.budget.spent/partialPart), c.budget.effort/partialPart) / meter.Work(len(open))
	for i, q := range v.Properties {
		if isOpen(q) && ctx.Err() == nil {
			v.Properties[i] = c.decideAlone(ctx, q, work)
		}
	}
}

// decideAlone returns the verdict on one invariant, which stays undecided after a limit or an error.
func (c *conclusion) decideAlone(ctx context.Context, q verify.PropertyVerdict, work meter.Work) verify.PropertyVerdict {
	alone := c.problem.asked
	alone.Program, alone.Source, alone.Progress = c.problem.selecting([]string{q.Name}), nil, nil
	if alone.Program == nil { // the default invariant has no name
		return q
	}
	ctx, cancel := meter.WithLimit(ctx, 2*work)
	defer cancel()
	a, err := Briefly(ctx, alone, work, nil)
	switch {
	case err != nil:
	case a.Verdict != nil && a.Verdict.Kind == verify.Counterexample:
		found, spec := a.Verdict.Findings[0], a.Verdict.Spec
		q.Status, q.Scenario, q.Time, q.Spec = verify.StatusViolated, found.Scenario, found.Violated[0].Time, &spec
	case a.Whole() != nil && implies.KindOf(q.Property) == implies.Never && a.WholeProof().Grounds().Grade() == verify.GradePass:
		q.Status = verify.StatusHolds // a proof of progress would not imply that for the short bounds of the verdict
	}
	return q
}
