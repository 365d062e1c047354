package obstacle

import "slices"

// IsGrowth reports whether an obstacle, which may be nil, states only that values keep growing.
func IsGrowth(o *Obstacle) bool {
	kinds := []Kind{AbstractGrowth, ManyValues, FallingValues, LargeValues, ManyPastTimes, ExactTimes, GrowingState}
	return o != nil && slices.Contains(kinds, o.Kind)
}

// RefusesTimes reports whether the circuit has given up on values that come from the clock, and lemmas refuse the
// spec. No cap limits such values, and no other search has an abstraction for them.
func (s Set) RefusesTimes() bool {
	aboutTimes := s.Proof != nil && (s.Proof.Kind == ExactTimes || s.Proof.Kind == ManyPastTimes)
	return aboutTimes && IsRefusal(s.Lemmas)
}

// IsRefusal reports whether lemmas cannot apply to a spec because of a form that it has. More work, a cap or a
// smaller instance would not change that.
func IsRefusal(o *Obstacle) bool {
	kinds := []Kind{
		UnsupportedForm, UnsupportedAt, UnsupportedFault, SyncedRelation, AsyncAggregate, NoPlainMessage,
		FailureFreeRun, DefaultInvariant, BoundedTransient, StoresRemotely, LateFact, ReadsRound, ReadsLocalTime,
		ComputesWithTimes, ComparesTimes, ManyTimeCases, CountsTimes, SumsWithTimes, GroupsByTimes,
		OverflowingTimes, FixedTimes, TimedPart, TimedProgress,
	}
	return o != nil && slices.Contains(kinds, o.Kind)
}
