package decide

import (
	"context"

	"molly/internal/base/meter"
	"molly/internal/spec/obligation"
	"molly/verify"
)

// lateRetest is the work for the longer run after the context has ended, so that a timeout does not hide a
// counterexample that is easy to confirm.
const lateRetest = meter.Second / 16

// Failure describes the violation of a run that no longer run clears.
type Failure struct {
	Violated []verify.Violation // at EOT
	// These are as in [Answer].
	Lasts          int
	Repeats, Loops bool
}

// Retest gives the violating run of one problem the test of a counterexample of another. The same
// faults can give another run there, as on a FIFO link, and that run may only be slow. loops is
// [Answer.Loops] of the first problem.
//
// It returns nil if the run is inadmissible, has no violation, or recovers. After an error, such as an
// *UndecidedError, the problem must not pass.
func Retest(parent context.Context, p Problem, r Run, loops bool) (*Failure, error) {
	var work meter.Work
	counted := meter.Counting(context.WithoutCancel(parent), &work)
	ctx, cancel := until(counted, func() bool { return parent.Err() != nil && work > lateRetest })
	defer cancel()
	prepared, err := p.prepare(r.Spec, r.Faults)
	if err != nil || prepared.scenario.Admissible(prepared.spec, p.Nodes) != nil {
		return nil, nil // the problem lacks an input, or the run's bounds are invalid for it
	}
	violated, final, err := p.judge(context.WithoutCancel(ctx), r.Spec, r.Faults)
	if violated == nil {
		return nil, err
	}
	found := &Failure{Violated: violated}
	if final {
		return found, nil
	}
	j := &judgment{problem: p, budget: meter.NewBudget(judgeWork)}
	later, err := j.follow(ctx, r, obligation.Recovery)
	if err != nil {
		return nil, err
	}
	if later.Clears == 0 {
		found.Lasts, found.Repeats = later.Lasts, later.Repeats
		return found, nil
	}
	if !loops {
		return nil, nil
	}
	ctx, release := j.budget.Limit(ctx)
	defer release()
	_, found.Loops = p.starvingLoop(ctx, r)
	if found.Loops {
		return found, nil
	}
	if limit := context.Cause(ctx); limit != nil {
		return nil, &UndecidedError{Time: r.Spec.EOT, Limit: limit}
	}
	return nil, nil
}
