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
	extraPart      = 4  // the account extra
	gracePart      = 32 // exact searches after a run has found a counterexample, because theirs is minimal
	safeRoundsPart = 4  // the ladder for only the never invariants
	partialPart    = 8  // a proof of safety alone; also a clearer counterexample, or an assessment
	briefPart      = 10 // [BriefRecovery]

	// Before the verdict.
	witnessPart    = 4  // all witnesses; they have only random runs, which spend less than half of it
	resolvePart    = 4  // the longer runs of violations whose turns have ended
	shorteningPart = 8  // shortening a run
	furtherPart    = 10 // following the counterexample much further
	promptPart     = 20 // certified bounds for [Prompt]

	// After the verdict.
	warningsPart = 5
	oneMorePart  = 40
	slackPart    = 40 // what the searches do beyond their limits, because they charge in installments
)

// If guided runs can use the rest, the ladder plans with two fifths of the effort. Its costs often grow
// faster than predicted, so it is stopped only after three fifths.
const (
	plannedFifths = 2
	allowedFifths = 3
)

// budget has the accounts of one problem.
type budget struct {
	work                  meter.Work // the whole effort
	effortLeft, extraLeft *meter.Budget
	exactWork, extraWork  meter.Work      // spent from those budgets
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
	return ctx, func() {}
}

// hard reports whether the exact searches have had a few turns.
func (b *budget) hard() bool { return b.exactWork > 20*meter.Quantum }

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
