package prove

import (
	"context"
	"errors"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/runs/random"
	"molly/internal/spec/obligation"
	"molly/internal/spec/obstacle"
	"molly/verify"
)

// findings has the violating runs that the searches of one call of [Prove] have seen. A search reports a run
// as soon as it has evaluated it, and Prove reads them last. So no nested search or limit can lose one.
//
// A nil *findings ignores all reports, which suits a search under another failure model.
type findings struct {
	program *datalog.Program
	// counterexample is the latest run that no longer run clears. Searches shrink theirs, so it is the smallest.
	counterexample *Witness
	// waiting is the run that has violated a progress property for longest, without repeating a state.
	waiting *Witness
}

// report records a run, if its violation is final or is in a loop.
func (f *findings) report(w *Witness) {
	if f == nil {
		return
	}
	isFinal := func(v verify.Violation) bool { return v.Final(f.program) }
	if w.Loop.To > 0 || slices.ContainsFunc(w.Violated, isFinal) {
		f.counterexample = w
	}
}

// reportWaiting records a run that ends in a violation, but that may still recover.
func (f *findings) reportWaiting(w *Witness) {
	wait := func(w *Witness) int { return w.Spec.EOT - w.Spec.EFF }
	if f != nil && (f.waiting == nil || wait(w) > wait(f.waiting)) {
		f.waiting = w
	}
}

func (f *findings) refuted() bool { return f != nil && f.counterexample != nil }

// followingWork is the work for continuing a waiting run. It is small, because the context does not end it.
const followingWork = meter.Second / 4

// apply returns a result and its error, corrected by the findings.
func (f *findings) apply(ctx context.Context, r *Result, err error) (*Result, error) {
	// A cap excludes some runs, so a proof under it can be true although the program has a counterexample.
	coversAllRuns := r.Verdict == Proved && len(r.Options.Caps) == 0
	switch {
	case r.Verdict == Counterexample, isFatal(err):
	case f.refuted() && coversAllRuns:
		text := "a run contradicts the proof: " + f.counterexample.Scenario.String()
		return &Result{Verdict: Unknown, Options: r.Options}, &verify.InternalError{Text: text}
	case f.refuted():
		return &Result{Verdict: Counterexample, Options: r.Options, Witness: f.counterexample, Latches: r.Latches}, nil
	case f.waiting == nil, coversAllRuns, r.OnlyProgress != nil, f.recovers(ctx, r.Options):
	case r.Verdict == Proved:
		withdrawn := &Result{Verdict: Unknown, Options: r.Options, Witness: f.waiting, Latches: r.Latches}
		withdrawn.obstacles.Proof = obstacle.StuckBeyondCap.New()
		return withdrawn, nil
	default:
		r.Witness = f.waiting
	}
	return r, err
}

// recovers reports whether a longer run clears the violation of the waiting run.
func (f *findings) recovers(ctx context.Context, o Options) bool {
	ctx, cancel := meter.WithLimit(context.WithoutCancel(ctx), followingWork)
	defer cancel()
	w := f.waiting
	bounded := o.runOptions(w.Spec.EOT, w.Spec.EFF)
	bounded.Spec = w.Spec
	subject, err := random.SubjectOf(f.program, bounded, w.Scenario)
	if err != nil {
		return false
	}
	later, err := obligation.Follow(ctx, subject)
	return err == nil && later.Clears > 0
}

// isFatal reports whether an error is the answer, unlike a limit or a missing proof.
func isFatal(err error) bool {
	return errors.As(err, new(*verify.ProgramError)) || errors.As(err, new(*verify.InternalError))
}
