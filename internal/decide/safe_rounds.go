package decide

import (
	"cmp"
	"context"

	"molly/failure"
	"molly/internal/base/meter"
	"molly/verify"
)

// This file certifies the never invariants beyond the bounds of the verdict. A violation of them is in every
// longer run too, so the first rounds of any search are a complete search of shorter runs.

// searchSafeRounds climbs a ladder for only the never invariants. Each of its rungs has faults until the last
// round, whereas the rounds that other invariants need for recovery can keep all faults early.
func (s *scheduler) searchSafeRounds(turns context.Context) {
	var spent meter.Work
	limited, cancel := meter.WithLimit(meter.Counting(turns, &spent), s.budget.fifths(allowedFifths))
	defer cancel()
	ctx, stop := until(limited, s.safetySettled)
	defer stop()
	part := newLadder(s.part(s.selecting(NeverNames(s.Program))))
	report := func() (enough bool) {
		if part.known.passes() {
			s.known.safeRung = part.known.largest()
		}
		s.known.raiseSafeBounds(part.known.safeBounds)
		return s.safetySettled()
	}
	available := func() meter.Work { return s.budget.fifths(plannedFifths) - spent }
	plan := &allowance{available: available, contested: s.guide.applies}
	_ = part.climb(ctx, report, plan) // the other searches report the limit
	report()
	s.known.takeFindings(turns, part.known)
}

// searchSafeRuns tries guided runs for only the never invariants.
func (s *scheduler) searchSafeRuns(turns context.Context) {
	limited, cancel := meter.WithLimit(turns, s.budget.work/safeRunsPart)
	defer cancel()
	ctx, stop := until(limited, s.safetySettled)
	defer stop()
	runs := &guide{search: s.search, onlyNever: true}
	if !s.safetySettled() && runs.run(ctx) {
		s.awaitRivals(ctx)
	}
}

// safetySettled reports whether a separate search of the never invariants could add nothing.
func (s *scheduler) safetySettled() bool {
	proved := s.known.safe != nil || s.known.provesSafety || s.known.recovers
	covered := s.ladder.atTop && s.known.passes()
	return proved || covered || s.known.simulated != nil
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
