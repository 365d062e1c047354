package decide

import (
	"context"

	"molly/internal/base/meter"
	"molly/internal/proof/portfolio"
)

// The user waits for the further search after every pass, and it usually finds a result at once or never. So each of its
// searches has a trial, and continues beyond that only while it shows some prospect.

// trialPart divides the effort of the further search. Random runs need most of such a trial to find and follow a late
// violation, and guided runs to find a bug in the elections of Raft.
const trialPart = 12

// prospects has the signs that the state of a search does not keep.
type prospects struct {
	depths    int        // those that iterative deepening has certified
	deepAt    meter.Work // its work by then
	concluded bool       // the proof has had an invariant
}

// whileHopeful returns a context that ends, like a work limit, once a search has no prospect.
func (s *scheduler) whileHopeful(ctx context.Context, name search) (context.Context, context.CancelFunc) {
	return untilCause(ctx, func() bool { return !s.hasProspect(name) }, meter.ErrExhausted)
}

func (s *scheduler) hasProspect(name search) bool {
	work, trial := *s.work[name], s.budget.effort/trialPart
	switch {
	case len(s.known.violations) > 0: // a longer run has yet to confirm or clear it
		return true
	case name == wholeProof:
		return s.proofHasProspect() || work <= trial
	case name == randomRuns && s.known.random.Rounds <= s.problem.reach: // no run has outlasted the timers yet
		return true
	case name == wholeDeepening:
		work = s.workOnDepth()
	}
	return work <= trial
}

// workOnDepth returns the work of iterative deepening since it last certified a depth. Each costs more than the
// previous one, so it gets no further once one is slow.
func (s *scheduler) workOnDepth() meter.Work {
	p, work := s.prospects, *s.work[wholeDeepening]
	if depths := len(s.known.certified); depths > p.depths {
		p.depths, p.deepAt = depths, work
	}
	return work - p.deepAt
}

// proofHasProspect gives a merely plausible proof more than a trial, because IC3 shows no sign until it ends. It gets
// all the work if the spec is so small that iterative deepening has reached its last horizon.
func (s *scheduler) proofHasProspect() bool {
	p := s.prospects
	p.concluded = p.concluded || s.promises(wholeProof, portfolio.Finishing)
	if p.concluded || s.promises(wholeProof, portfolio.Promising) || s.deepening.passesAtLast() {
		return true
	}
	return s.promises(wholeProof, portfolio.Plausible) && s.isFresh(wholeProof)
}
