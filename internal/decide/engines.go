package decide

import (
	"context"

	"molly/internal/base/meter"
	"molly/verify"
)

// An engine is a search that records its evidence.
type engine struct {
	run     func(context.Context)
	applies bool
	share   func() meter.Work // the quanta of its next turn; 0 makes it wait
	account account
}

// account is the limit on an engine's work.
type account int

const (
	unlimited account = iota
	effort            // for the searches that can support a pass, and all those of safety alone
	extra             // a part of the effort again, for those that can only find a violation
)

// engines lists the searches in the order of their turns. An exact search decides most small problems in
// its first turn, so random runs come last.
func (s *scheduler) engines() []engine {
	return append([]engine{
		{s.searchGiven, s.given(), s.givenShare, unlimited},
		{s.searchLadder, s.climbs(), s.ladderShare, effort},
		{s.prover.run, s.triesProof(), s.proofShare, effort},
		{s.searchSafety, s.triesSafety(), s.safetyShare, effort},
		{s.searchSafeRounds, s.hidesSafety(), s.safeRoundsShare, effort},
		{s.searchSafeRuns, s.hidesSafety(), s.safeRoundsShare, effort},
		{s.searchDeep, s.looksDeep(), s.deepShare, extra},
	}, s.samplers()...)
}

// samplers lists the searches by concrete runs.
func (s *scheduler) samplers() []engine {
	return []engine{
		{s.searchRandomly, s.drawsRuns(), s.randomShare, extra},
		{s.searchGuided, s.drawsRuns(), s.guidedShare, extra},
	}
}

func (s *setup) given() bool          { return !s.open() }
func (s *setup) climbs() bool         { return s.open() && !s.noLadder }
func (s *scheduler) triesProof() bool { return s.open() && s.known.noProof == "" }

func (s *scheduler) triesSafety() bool {
	return s.triesProof() && !s.terse && !s.verdictOnly
}

// hidesSafety reports whether other invariants can keep the ladder from certifying the never invariants.
func (s *setup) hidesSafety() bool {
	return s.climbs() && s.mixed() && !s.terse && !s.verdictOnly
}

func (s *setup) looksDeep() bool {
	return s.climbs() && s.OpenEOT && s.OpenEFF && SafetyNames(s.Program) != nil
}

func (s *setup) drawsRuns() bool { return s.open() || s.fallsBack || SamplesPastLimits(s.Options) }

// SamplesPastLimits reports whether random and guided runs join a slow search under given
// bounds. They do not if the user has selected one strategy, or has limited the runs.
func SamplesPastLimits(o verify.Options) bool {
	return o.Strategy == verify.Auto && o.MaxExecutions == 0
}

// givenShare leaves runs a quarter of the turns, or half if a timeout could end the search.
func (s *scheduler) givenShare() meter.Work {
	if s.timed {
		return 6
	}
	return 18
}

// slow reports whether the exact search under given bounds has had the work in which it decides most
// problems, or has failed.
func (s *scheduler) slow() bool {
	switch {
	case s.known.limit != nil:
		return true
	case s.timed:
		return s.budget.givenWork > fewTurns/4
	}
	return s.acceptsRuns() && s.budget.givenWork > s.budget.work/slowPart
}

func (s *scheduler) ladderShare() meter.Work {
	if s.known.seeksRecovery() && s.prover.recovery != FullRecovery {
		return 0 // only a program reads the certified bounds of such a proof
	}
	if s.verdictOnly {
		return 8 // a counterexample is the note that matters most
	}
	return 2
}

// proofShare favors the proof once the ladder has had the time in which it finds most bugs, and has
// exercised every property. Unless the state is finite, the proof soon ends by itself.
func (s *scheduler) proofShare() meter.Work {
	if s.budget.exactWork > s.budget.work/shallowPart && !s.verdictOnly && s.known.exercised() {
		return 8
	}
	return 2
}

// safetyShare waits until the proof of the whole spec has failed, or is unlikely to end.
func (s *scheduler) safetyShare() meter.Work {
	open := s.mixed() && !s.known.provesSafety && !s.known.recovers
	switch {
	case s.known.random.Runs == 0 && s.running > 1 && !s.budget.hard(): // a run shows the first values
		return 0
	case s.known.proofEnded && s.known.scope != nil:
		return 2
	case s.known.proofEnded, open && s.progressLags():
		return 4
	}
	return 0
}

// safeRoundsShare waits for the searches that could make this one needless.
func (s *scheduler) safeRoundsShare() meter.Work {
	if s.ladderEnded || s.progressLags() {
		return 2
	}
	return 0
}

// progressLags reports whether the searches of the whole spec have kept safety waiting long enough. They
// get longer if they have certified some bounds, because a proof is then more likely.
func (s *scheduler) progressLags() bool {
	if s.known.exercised() {
		return s.budget.exactWork > s.budget.work/laggingProofPart
	}
	return s.budget.exactWork > s.budget.work/slowPart
}

func (s *scheduler) deepShare() meter.Work {
	if s.budget.hard() || TooLarge(s.known.limit) {
		return 2
	}
	return 0
}

func (s *scheduler) randomShare() meter.Work {
	switch {
	case s.given() && !s.slow():
		return 0
	case s.budget.hard() && !s.guide.applies():
		return 2
	}
	return 1
}

// guidedShare leaves the small problems to the exact searches, whose counterexamples are minimal.
func (s *scheduler) guidedShare() meter.Work {
	needed := s.budget.hard() || s.running == 0
	switch {
	case s.randomShare() == 0 || !needed || !s.guide.applies():
		return 0
	case s.given() || s.known.exercised():
		return 5
	}
	return 10 // the ladder is still too shallow for some property
}
