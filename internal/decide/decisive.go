package decide

import (
	"context"
	"fmt"
	"slices"

	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/spec/obligation"
	"molly/verify"
)

// UndecidedError reports a violation that a limit has kept from being followed to its end.
type UndecidedError struct {
	Time  int // how far it was followed
	Limit error
}

func (e *UndecidedError) Error() string {
	return fmt.Sprintf("a violation could be followed only until time %d: %s", e.Time, DescribeLimit(e.Limit))
}

// decisiveWork limits the longer runs of one scenario.
const decisiveWork = 4 * meter.Second

// Decisive raises the open bounds of a scenario until its run ends in a violation exactly if it is
// stuck, or has already violated safety. A slow run thus gets the time to finish.
//
// The bounds admit the faults even with an error. That is an *UndecidedError if a violation might still clear.
func Decisive(ctx context.Context, p Problem, spec failure.Spec, faults []failure.Fault) (failure.Spec, error) {
	onlySafety := !p.Program.HasInvariant() && !p.Program.JudgesPersistence()
	if !p.open() || onlySafety {
		return spec, nil
	}
	violated, final, err := p.judge(ctx, spec, faults)
	if err != nil || final || (violated && !p.OpenEOT) {
		return spec, err
	}
	ctx, cancel := meter.WithLimit(ctx, decisiveWork)
	defer cancel()
	if violated {
		later, err := p.follow(ctx, spec.Allowing(faults), faults)
		if err != nil {
			return spec, &UndecidedError{Time: max(later.Lasts, spec.EOT), Limit: err}
		}
		if later.Clears == 0 {
			return spec, nil
		}
		spec.EOT = later.Clears
	}
	return p.showingLateWait(ctx, spec, faults)
}

// judge reports whether a run has a violation, and whether it has one that no longer run clears.
func (p Problem) judge(ctx context.Context, spec failure.Spec, faults []failure.Fault) (violated, final bool, err error) {
	run, err := Replay(ctx, p.Program, p.options(spec.Allowing(faults)), faults)
	if err != nil {
		return false, false, err
	}
	return len(run.Violated) > 0, hasFinal(run), nil
}

// showingLateWait returns bounds under which a run that holds so far is stuck, if it gets stuck later.
// Otherwise it returns the given bounds. A limit is an error only if a violation has been seen.
func (p Problem) showingLateWait(ctx context.Context, spec failure.Spec, faults []failure.Fault) (failure.Spec, error) {
	r, err := p.prepare(spec.Allowing(faults), faults)
	if err != nil {
		return spec, err
	}
	later, err := obligation.FollowUntilSteady(ctx, r.evaluator, r.spec, r.scenario, p.Outcomes == verify.FailureFree)
	late := spec
	if p.OpenEOT {
		late.EOT = later.Steady + reactionRounds
	}
	if later.Clears > 0 && later.Steady > 0 && p.OpenEFF && p.Program.Transients != nil {
		late.EFF = min(later.Steady, late.EOT) // a transient tuple counts only if it holds at EFF
		later, err = p.follow(ctx, late.Allowing(faults), faults)
	}
	switch {
	case later.Lasts == 0 || (!p.OpenEOT && late.EFF == spec.EFF):
		return spec, nil
	case err != nil:
		return spec, &UndecidedError{Time: later.Lasts, Limit: err}
	}
	if violated, _, _ := p.judge(ctx, late, faults); !violated && p.OpenEOT { // the violation comes and goes
		late.EOT = later.Lasts
	}
	return late, nil
}

// Recovers reports whether EOT is open, and a brief search shows that a longer run clears every violation.
func Recovers(ctx context.Context, p Problem, run *verify.Judged) bool {
	if !p.OpenEOT || hasFinal(run) {
		return false
	}
	ctx, cancel := meter.WithLimit(ctx, meter.Second/10)
	defer cancel()
	later, _ := p.follow(ctx, run.Run.Spec, run.Scenario) // a limit leaves Clears at 0
	return later.Clears > 0
}

func hasFinal(run *verify.Judged) bool {
	return slices.ContainsFunc(run.Violated, func(v verify.Violation) bool { return v.Final(run.Run.Program()) })
}
