package decide

import (
	"context"
	"errors"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/runs/random"
	"molly/internal/spec/obligation"
	"molly/internal/spec/obstacle"
	"molly/verify"
	"molly/verify/prove"
)

// Many searches work on another problem than the user's: on some of its invariants, with lower
// constants, or without its given bound. Both ways to start one are in this file, and both send each
// violating run to [findings.adopt]. So the caller of such a search cannot lose a run.
//
// adopt records the run before it examines it, and a recorded run prevents a pass without a proof.
// Only [findings.dismiss] removes it again. So a limit, or a case that the examination does not
// expect, leaves the answer unknown.

// errUnexamined is the limit of a recorded run until its examination has a result.
var errUnexamined = errors.New("the run was not replayed")

// part returns the findings for a search of some invariants.
func (f *findings) part(program *datalog.Program) *findings {
	own := newFindings(f.problem.variant(program))
	own.whole = f
	return own
}

// attemptProof tries to prove a program under the failure model of the problem. It records the
// violating run or the fatal error of that attempt, even if a limit has ended it.
func (f *findings) attemptProof(
	ctx context.Context, p *datalog.Program, o prove.Options,
) (*prove.Result, error) {
	return f.attemptWith(ctx, p, f.problem.proofOptions(p, o))
}

// attemptWith is [findings.attemptProof] for options that have their nodes and failure model.
func (f *findings) attemptWith(ctx context.Context, p *datalog.Program, o prove.Options) (*prove.Result, error) {
	r, err := prove.Prove(ctx, p, o)
	f.noteWithdrawal(r)
	w := r.Witness
	wrong, inProgram := errors.AsType[*verify.ProgramError](err)
	if inProgram && w == nil {
		w = witnessOfError(ctx, p, o, wrong)
	}
	switch {
	case fatal(err) && (w == nil || !inProgram):
		if f.found == nil {
			f.fail(err)
		}
	case r.Verdict == prove.Proved && !inProgram: // its witness only shows the least recovery time
	case w != nil:
		refutes := r.Verdict == prove.Counterexample
		f.adopt(ctx, &foreignRun{
			Witness:        w,
			strategy:       verify.IC3,
			waits:          !refutes && !inProgram,
			withoutCircuit: refutes && r.Latches == 0,
		})
	}
	return r, err
}

// adopt records the violating run of another problem, and examines it unless the answer is known.
// If that answer does not stand, [scheduler.resolve] returns to the run.
func (f *findings) adopt(ctx context.Context, other *foreignRun) {
	run := f.problem.fit(other)
	f.postpone(run, errUnexamined)
	refuted := f.found != nil || f.err != nil
	onlySlow := other.waits && (f.recovers || f.proof != nil)
	if !refuted && !onlySlow {
		f.examine(ctx, run)
	}
}

// examine replays a recorded run of another problem on the user's, and follows its violation.
func (f *findings) examine(ctx context.Context, run *violation) {
	other := run.unexamined
	if other.waits && f.acceptsPrefix(ctx, run) {
		return
	}
	v, err := f.problem.replay(ctx, run.spec, run.faults)
	if fatal(err) {
		f.fail(f.problem.shrunkError(ctx, run, err))
	}
	if err != nil {
		f.postpone(run, err)
		f.lacksProof(obstacle.OfLimit(err))
		return
	}
	if v == nil { // the real constants avoid the violation, or a given bound excludes it
		f.dismiss(run)
		f.noteObstacle(ctx, other, run)
		return
	}
	v.Strategy = other.strategy
	run.confirm(f.problem.violationOf(v))
	later, err := f.pursue(ctx, run)
	lasts := err == nil && later.Clears == 0
	if !lasts && f.problem.keepsLoop(other, run) && run.spec.EOT == other.Spec.EOT {
		lasts = f.problem.LoopSustains(context.WithoutCancel(ctx), other.Witness)
		hasInputs := other.Scenario.Of(failure.Input) != nil
		run.needsInputs = lasts && (hasInputs || later.Clears > 0)
		if lasts && !run.needsInputs { // a limit has ended the longer run, but the loop shows its result
			run.later = obligation.Future{Lasts: max(later.Lasts, run.spec.EOT), Repeats: true}
		}
	}
	switch {
	case f.decided(): // by another search, during the longer run
	case lasts:
		f.accept(ctx, run)
		f.withoutCircuit = other.withoutCircuit
	default:
		f.noteObstacle(ctx, other, run)
	}
}

// acceptsPrefix reports whether the first rounds of a waiting run have become the counterexample.
// A proof attempt can have waited for thousands of rounds, which a cause would have to explain.
// If the prefix recovers, the whole run can still get stuck later.
func (f *findings) acceptsPrefix(ctx context.Context, run *violation) bool {
	spec := run.spec
	lastFault := max(spec.EFF, lastEvent(run.faults))
	spec.EOT = lastFault + f.problem.within + 2*modestRounds
	if !f.problem.OpenEOT || spec.EOT >= run.spec.EOT {
		return false
	}
	v, _ := f.problem.replay(ctx, spec, run.faults) // the whole run has the same error
	if v == nil {
		return false
	}
	v.Strategy = run.unexamined.strategy
	prefix := f.problem.violationOf(v)
	if later, err := f.pursue(ctx, prefix); err != nil || later.Clears > 0 || f.decided() {
		return false
	}
	f.accept(ctx, prefix)
	return true
}

// noteObstacle records why the run of another problem rules out a proof, although the fitted run is
// no counterexample. A run that is only unfinished in the user's program is no obstacle.
func (f *findings) noteObstacle(ctx context.Context, other *foreignRun, fitted *violation) {
	if f.problem.keepsLoop(other, fitted) {
		f.notePostponement()
		return
	}
	hasGivenBound := !f.problem.OpenEOT || !f.problem.OpenEFF
	if other.waits || !hasGivenBound {
		return
	}
	violated, final, _ := f.problem.judge(context.WithoutCancel(ctx), other.Spec, other.Scenario)
	if final || (violated != nil && other.loops()) {
		f.beyond = other.Witness
		f.lacksProof(obstacle.ViolationBeyond.New())
	}
}

// notePostponement records that a loop of inputs leaves a violation at every EOT.
func (f *findings) notePostponement() {
	f.refuted = true
	f.noProof = obstacle.Postponed.New()
}

// shrunkError deletes the faults and inputs that an error in the program does not need.
func (s *setup) shrunkError(ctx context.Context, run *violation, err error) error {
	fit := random.Fit{EOT: s.OpenEOT, EFF: s.OpenEFF}
	small, failed := random.Shrink(ctx, s.Program, s.options(run.spec), run.faults, fit)
	if failed == nil {
		_, again := s.replay(ctx, small.Spec, small.Scenario)
		if errors.As(again, new(*verify.ProgramError)) {
			return &Error{small.Spec, again}
		}
	}
	return &Error{run.spec, err}
}
