package decide

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/spec/obligation"
	"molly/verify"
)

// UndecidedError reports a run that a limit has kept from being followed to its end.
type UndecidedError struct {
	Time  int // how far it was followed
	Limit error
	Holds bool // it has no violation at that time
}

func (e *UndecidedError) Error() string {
	subject := "a violation"
	if e.Holds {
		subject = "a longer run"
	}
	return fmt.Sprintf("%s could be followed only until time %d: %s", subject, e.Time, DescribeLimit(e.Limit))
}

const (
	// judgeWork limits the longer runs of one scenario.
	judgeWork = 4 * meter.Second
	// furtherWork is for following a growing run that already seems stuck.
	furtherWork = meter.Second
)

// Run is a concrete run. The tuples of its faults need not be resolved.
type Run struct {
	Spec   failure.Spec
	Faults []failure.Fault
	loop   inputLoop // see [Perpetuate]
}

// Judge decides whether a run fails, for every command. It fails if it ever violates safety or gets
// stuck, however late. A slow run gets the time to finish. The open bounds of the returned run are
// raised so that it ends in a violation exactly if it fails.
//
// The bounds admit the faults even with an error. That is an *UndecidedError if a limit ends the run.
func Judge(ctx context.Context, p Problem, r Run) (shown Run, fails bool, err error) {
	violated, final, err := p.endOf(ctx, r)
	if err != nil || final || !p.IsOpen() || (violated && !p.OpenEOT) {
		return r, violated, err
	}
	j := &judgment{problem: p, run: r, budget: meter.NewBudget(judgeWork)}
	if violated {
		fails, err = j.staysViolated(ctx)
	}
	// A certain failure outweighs the limit of an earlier question.
	for _, question := range []func(context.Context) (bool, error){j.turnsUnsafe, j.getsStuck} {
		if !fails {
			var limit error
			fails, limit = question(ctx)
			err = graver(err, limit)
		}
	}
	shown = j.run.unrolled(j.run.Spec.EOT)
	if fails {
		return shown, true, nil
	}
	if err == nil && r.loop.period > 0 { // the last of the repeated inputs need time too
		return Judge(ctx, p, shown)
	}
	return shown, false, err
}

// HoldsSoFar reports whether an error of [Judge] is a limit that has ended a run without a violation.
func HoldsSoFar(err error) bool {
	undecided, limited := errors.AsType[*UndecidedError](err)
	return limited && undecided.Holds
}

// graver returns the first error, unless only the second one has seen a violation.
func graver(first, second error) error {
	if HoldsSoFar(first) && !HoldsSoFar(second) {
		return cmp.Or(second, first)
	}
	return cmp.Or(first, second)
}

// judgment is the state of one call of Judge. Each question moves the bounds of run to show its answer.
type judgment struct {
	problem Problem
	run     Run
	budget  *meter.Budget
}

// staysViolated follows the violation at EOT.
func (j *judgment) staysViolated(ctx context.Context) (bool, error) {
	later, err := j.follow(ctx, j.run, obligation.Recovery)
	if err == nil && later.Clears > 0 {
		j.run.Spec.EOT = later.Clears
	}
	return err == nil && later.Clears == 0, err
}

// turnsUnsafe looks for a later tuple of never.
func (j *judgment) turnsUnsafe(ctx context.Context) (bool, error) {
	if !j.problem.OpenEOT || j.problem.Program.Never == datalog.NoRelation {
		return false, nil
	}
	ctx, cancel := meter.WithLimit(ctx, judgeWork/2) // a growing history must leave work for getsStuck
	defer cancel()
	later, err := j.follow(ctx, j.run, obligation.Safety)
	j.run.Spec.EOT = max(j.run.Spec.EOT, later.Unsafe)
	return later.Unsafe > 0, err
}

// getsStuck looks for a wait that begins after the bounds.
func (j *judgment) getsStuck(ctx context.Context) (bool, error) {
	p, late := j.problem, j.run
	movesEFF := p.OpenEFF && p.Program.Transients != nil
	movesEOT := p.OpenEOT && (p.Program.HasInvariant() || p.Program.JudgesPersistence())
	if !movesEFF && !movesEOT {
		return false, nil
	}
	later, err := j.follow(ctx, late, obligation.Progress)
	if p.OpenEOT {
		late.Spec.EOT = max(late.Spec.EOT, cmp.Or(later.Unsafe, later.Steady+reactionRounds))
	}
	if err == nil && later.Clears > 0 && movesEFF {
		late.Spec.EFF = min(later.Steady, late.Spec.EOT) // a transient tuple counts only if it holds at EFF
		later, err = j.follow(ctx, late, obligation.Recovery)
	}
	if !p.OpenEOT && late.Spec == j.run.Spec {
		return false, nil // the rest is beyond the given EOT
	}
	if err != nil || later.Clears > 0 {
		return false, err
	}
	violated, _, _ := p.endOf(ctx, late) // the caller's run reports an error
	if !violated && p.OpenEOT {          // the violation comes and goes
		late.Spec.EOT = max(late.Spec.EOT, later.Lasts)
	}
	j.run = late
	return violated || p.OpenEOT, nil
}

func (j *judgment) follow(ctx context.Context, r Run, question obligation.Question) (obligation.Future, error) {
	ctx, cancel := j.budget.Limit(ctx)
	defer cancel()
	subject, err := j.problem.subject(r)
	if err != nil {
		return obligation.Future{}, err
	}
	subject.Question = question
	subject.Further = furtherWork
	later, err := obligation.Follow(ctx, subject)
	if err != nil {
		holds := question != obligation.Recovery && later.Lasts == 0
		err = &UndecidedError{Time: cmp.Or(later.Lasts, later.Rounds, r.Spec.EOT), Limit: err, Holds: holds}
	}
	return later, err
}

// endOf is [Problem.judge] for a run whose inputs may repeat.
func (p Problem) endOf(ctx context.Context, r Run) (violated, final bool, err error) {
	list, final, err := p.judge(ctx, r.Spec, r.unrolled(r.Spec.EOT).Faults)
	return list != nil, final, err
}

// judge returns the violations of a run, or nil, and reports whether it has one that no longer run clears.
func (p Problem) judge(
	ctx context.Context, spec failure.Spec, faults []failure.Fault,
) (violated []verify.Violation, final bool, err error) {
	run, err := Replay(ctx, p.Program, p.options(spec.Allowing(faults)), faults)
	if err != nil || len(run.Violated) == 0 {
		return nil, false, err
	}
	isFinal := func(v verify.Violation) bool { return v.Final(run.Run.Program()) }
	return run.Violated, slices.ContainsFunc(run.Violated, isFinal), nil
}
