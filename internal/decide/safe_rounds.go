package decide

import (
	"cmp"
	"context"
	"errors"

	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/verify"
)

// This file certifies the never invariants beyond the bounds of the verdict. A violation of them is in every
// longer run too, so the first rounds of any search are a complete search of shorter runs.

// deepenSafety is iterative deepening for only the never invariants. It has faults until the last round,
// whereas the rounds that other invariants need for recovery can keep all faults early.
func deepenSafety(ctx context.Context, problem *setup, known *findings, expected func() forecast) {
	own := known.part(problem.selecting(NeverNames(problem.Program)))
	search := newDeepening(own.problem, own, &status{})
	report := func() (enough bool) {
		known.certifySafety(own, search.space)
		return false
	}
	// The search of the whole spec reports the limit.
	if errors.Is(search.deepen(ctx, report, expected), meter.ErrExhausted) {
		worktrace.Report(ctx, worktrace.Exhausted)
	}
	report()
}

// certifySafety records the bounds that a search of only the never invariants has certified.
func (f *findings) certifySafety(part *findings, space evaluation) {
	if part.passes() {
		f.safeVerdict = part.largest()
		f.safeSpace = space
	}
	f.raiseSafeBounds(part.safeBounds)
}

// noteSafeRounds records the bounds under which a search, finished or not, has certified the never invariants.
func (f *findings) noteSafeRounds(v *verify.Verdict) {
	spec := v.Spec
	switch {
	case f.narrowed == earlyInputs: // the search has left out some inputs
		return
	case v.Kind == verify.Certified:
	case v.Kind == verify.Unknown && v.Partial != nil && v.Partial.SafeUntil > 0:
		spec.EOT = v.Partial.SafeUntil
		spec.EFF = min(spec.EFF, spec.EOT)
	default:
		return
	}
	spec.Inputs = nil
	f.raiseSafeBounds(spec)
}

func (f *findings) raiseSafeBounds(spec failure.Spec) {
	if reachesFurther(spec, f.safeBounds) {
		f.safeBounds = spec
	}
}

// reachesFurther reports whether some bounds have later faults than others or, with equal faults, more rounds.
func reachesFurther(a, b failure.Spec) bool {
	return cmp.Or(cmp.Compare(a.EFF, b.EFF), cmp.Compare(a.EOT, b.EOT)) > 0
}
