package decide

import (
	"cmp"
	"context"

	"molly/internal/base/meter"
)

// Without a counterexample to minimize, all searches for an answer and its notes share 1.5 times the effort. The
// engines take up to 1.25 times, and the later searches get what is left.

// The parts divide the effort, to give the most work that a search takes. The table in engines.go has
// the lengths of the turns.
const (
	// During the turns.
	extraPart    = 4  // the account extra
	gracePart    = 32 // exact searches after a run has found a counterexample, because theirs is minimal
	safeRunsPart = 6  // guided runs for only the never invariants
	lentPart     = 4  // guided runs in the turns of the ladder, before it continues
	briefPart    = 10 // [BriefRecovery]

	// The work of the exact searches after which the turns change.
	slowPart         = 10 // without a result: runs join a search under given bounds, and safety is searched alone
	shallowPart      = 5  // with certified bounds: the proof is favored
	laggingProofPart = 2  // with certified bounds: safety is searched alone

	// Before the verdict.
	partialPart    = 8  // a clearer counterexample, a scope without never, or the assessment of a pass
	witnessPart    = 4  // all witnesses; they have only random runs, which spend less than half of it
	resolvePart    = 4  // the longer runs of violations whose turns have ended
	shorteningPart = 8  // shortening a run
	furtherPart    = 10 // following the counterexample much further
	promptPart     = 20 // certified bounds for [Prompt]

	// After the verdict.
	warningsPart = 5
	waitsPart    = 10 // the tests of a stuck run's waits
	oneMorePart  = 40
	slackPart    = 40 // what the searches do beyond their limits, because they charge in installments
)

// Each sequence of growing bounds or scopes plans with two fifths of the effort, if guided runs can use
// the rest. Its costs often grow faster than predicted, so it is stopped only after three fifths.
const (
	plannedFifths = 2
	allowedFifths = 3
)

func (b *budget) fifths(n meter.Work) meter.Work { return b.work / 5 * n }

// budget has the accounts of one problem.
type budget struct {
	work                  meter.Work // the whole effort
	effortLeft, extraLeft *meter.Budget
	exactWork, extraWork  meter.Work      // spent from those budgets
	givenWork             meter.Work      // by the exact search under given bounds, which has no limit
	spent                 meter.Work      // in all, also after the turns
	outOfTurn             context.Context // charges the effort, but no turn
}

// charging returns a context that ends once an account is used up.
func (b *budget) charging(ctx context.Context, a account) (context.Context, context.CancelFunc) {
	switch a {
	case effort:
		return b.effortLeft.Limit(meter.Counting(ctx, &b.exactWork))
	case extra:
		return b.extraLeft.Limit(meter.Counting(ctx, &b.extraWork))
	}
	return meter.Counting(ctx, &b.givenWork), func() {}
}

// projected returns the part of the effort that a search gets if it keeps its present share of the turns.
func (b *budget) projected(spent meter.Work) meter.Work {
	return meter.Work(float64(b.work) * float64(spent) / float64(b.exactWork))
}

// hard reports whether the exact searches have had a few turns.
func (b *budget) hard() bool { return b.exactWork > fewTurns }

const fewTurns = 20 * meter.Quantum

// until returns a context that ends with the first work after which a condition holds.
func until(parent context.Context, needless func() bool) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(parent)
	return meter.With(ctx, func(work meter.Work) {
		meter.Charge(parent, work)
		if needless() {
			cancel()
		}
	}), cancel
}

func workOf(effort int) meter.Work {
	return meter.Work(min(cmp.Or(effort, DefaultEffort), MaxEffort)) * meter.Second
}

// left returns the work that remains after some was spent, apart from [OneMoreNodeWork].
func left(effort, spent meter.Work) meter.Work {
	return max(effort*3/2-effort/oneMorePart-effort/slackPart-spent, 0)
}

// WarningsWork returns the work for the warnings about an answer or, if that is nil, about another pass with some
// effort.
func WarningsWork(a *Answer, effort int) meter.Work {
	if a == nil {
		return workOf(effort) / warningsPart
	}
	work := workOf(a.Effort)
	return min(work/warningsPart, left(work, a.spent))
}

// OneMoreNodeWork returns the work for the search with one more node that follows a pass.
func OneMoreNodeWork(a *Answer) meter.Work { return workOf(a.Effort) / oneMorePart }
