package decide

import (
	"context"
	"time"

	"molly/internal/base/meter"
	"molly/verify"
)

// An engine is a search that records its evidence.
type engine struct {
	run     func(*search, context.Context)
	applies func(*search) bool
	share   func(*search) meter.Work // the quanta of its next turn; 0 makes it wait
	account account
}

// account is the limit on an engine's work.
type account int

const (
	unlimited account = iota
	effort            // for the searches that can support a pass
	extra             // a part of the effort again, for those that can only find a violation
)

// engines lists the searches in the order of their turns. An exact search decides most small problems in
// its first turn, so random runs come last.
var engines = append([]engine{
	{run: (*search).searchGiven, applies: (*search).given, share: fixed(2), account: unlimited},
	{run: (*search).searchLadder, applies: (*search).open, share: (*search).ladderShare, account: effort},
	{run: (*search).searchProof, applies: (*search).triesProof, share: (*search).proofShare, account: effort},
	{run: (*search).searchSafety, applies: (*search).triesSafety, share: (*search).safetyShare, account: effort},
	{run: (*search).searchSafeRounds, applies: (*search).hidesSafety, share: (*search).safeRoundsShare, account: effort},
	{run: (*search).searchDeep, applies: (*search).looksDeep, share: (*search).deepShare, account: extra},
}, samplers...)

// samplers are the searches by concrete runs.
var samplers = []engine{
	{run: (*search).searchRandomly, applies: (*search).drawsRuns, share: (*search).randomShare, account: extra},
	{run: (*search).searchGuided, applies: (*search).drawsRuns, share: (*search).guidedShare, account: extra},
}

func (s *search) searchLadder(ctx context.Context) { s.ladder.run(ctx) }
func (s *search) searchProof(ctx context.Context)  { s.prover.run(ctx) }
func (s *search) searchGuided(ctx context.Context) { s.guide.run(ctx) }

func (s *search) given() bool      { return !s.open() }
func (s *search) triesProof() bool { return s.open() && s.NoProof == "" }

func (s *search) triesSafety() bool {
	return s.triesProof() && !s.terse && !s.verdictOnly
}

// hidesSafety reports whether other invariants can keep the ladder from certifying the never invariants.
func (s *search) hidesSafety() bool {
	nevers := len(NeverNames(s.Program))
	mixed := nevers > 0 && nevers < len(s.Program.Invariants())
	return s.open() && mixed && !s.terse && !s.verdictOnly
}

func (s *search) looksDeep() bool { return s.OpenEOT && s.OpenEFF && SafetyNames(s.Program) != nil }

func (s *search) drawsRuns() bool { return s.open() || s.fallsBack || SamplesPastLimits(s.Options) }

// SamplesPastLimits reports whether random and guided runs follow a search under given bounds that
// a limit ends. They do not if the user has selected one strategy, or has limited the runs.
func SamplesPastLimits(o verify.Options) bool {
	return o.Strategy == verify.Auto && o.MaxExecutions == 0
}

func fixed(share meter.Work) func(*search) meter.Work {
	return func(*search) meter.Work { return share }
}

func (s *search) ladderShare() meter.Work {
	if s.prover.seeksRecovery() && s.prover.recovery != FullRecovery {
		return 0 // only a program reads the certified bounds of such a proof
	}
	if s.verdictOnly {
		return 8 // a counterexample is the note that matters most
	}
	return 2
}

// proofShare favors the proof once the ladder has had the time in which it finds most bugs, and has
// exercised every property. Unless the state is finite, the proof soon ends by itself.
func (s *search) proofShare() meter.Work {
	if s.exactWork > s.work/5 && !s.verdictOnly && s.passes() && exercises(s.largest()) {
		return 8
	}
	return 2
}

// safetyShare waits until the proof of the whole spec has failed, or is unlikely to end.
func (s *search) safetyShare() meter.Work {
	unlikely := s.eventual && !s.prover.recovers && s.exactWork > s.work/2
	if s.prover.ended || unlikely {
		return 2
	}
	return 0
}

// safeRoundsShare waits for the searches that could make this one needless, but less long if nothing is certified.
func (s *search) safeRoundsShare() meter.Work {
	patience := s.work / 4
	if s.passes() {
		patience = s.work / 2
	}
	alone := s.running == 1
	if alone || s.exactWork > patience {
		return 2
	}
	return 0
}

func (s *search) deepShare() meter.Work {
	if s.hard() || TooLarge(s.Limit) {
		return 2
	}
	return 0
}

func (s *search) randomShare() meter.Work {
	// Under given bounds, the runs stand in for a search that a limit ends. They cannot wait for a timeout.
	late := !s.halfTime.IsZero() && time.Now().After(s.halfTime)
	switch {
	case s.given() && s.Limit == nil && !late:
		return 0
	case s.hard() && !s.guide.applies():
		return 2
	}
	return 1
}

// guidedShare leaves the small problems to the exact searches, whose counterexamples are minimal.
func (s *search) guidedShare() meter.Work {
	needed := s.hard() || s.running == 0
	if s.randomShare() > 0 && needed && s.guide.applies() {
		return 5
	}
	return 0
}

// hard reports whether the exact searches have had a few turns.
func (s *search) hard() bool { return s.exactWork > 20*meter.Quantum }
