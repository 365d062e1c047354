package decide

import (
	"cmp"
	"context"

	"molly/internal/base/meter"
)

// Without a counterexample to minimize, all searches for an answer and its notes share 1.5 times the
// effort. The turns take up to 1.25 times, and the later searches get what is left.

// opening is the work of the exact searches in which they decide most small problems, such as
// those of the series delivery and commit.
const opening = 20 * meter.Quantum

// The parts divide the effort. The lengths of the turns are in shares.go.
const (
	runsPart     = 4  // see [scheduler.isFresh]; also the work by which the turns exceed the effort
	slowPart     = 10 // an exact search is slow after this; most models of BenchmarkModels need less
	gracePart    = 32 // making a known counterexample minimal; the solver fails on consensus/vr's
	briefPart    = 16 // a search that only adds to a proof; see [BriefRecovery] and [Options.Prompt]
	followPart   = 10 // following a stuck run much further, or testing its waits
	overtimePart = 10 // see [scheduler.overtime]
	partialPart  = 8  // a clearer counterexample, a scope without never, or the coverage of a pass

	warningsPart = 5
	besidePart   = 10 // of the expected work under given bounds instead; see [scheduler.runsHaveProspect]
	// One part is for the search with one more node, and another for the work that the searches do beyond
	// their limits, because they charge in installments.
	sparePart = 40
)

// budget has the work of one problem.
type budget struct {
	effort    meter.Work
	shortened meter.Work    // if set, the turns end after this
	turns     *meter.Budget // what is left for the turns

	// The work of the turns, by the kind of search. Only that under given bounds has no limit.
	exact, sampled, given meter.Work

	spent meter.Work // in all, also after the turns
}

// turnsWork returns the limit of the turns.
func (b *budget) turnsWork() meter.Work { return b.effort + b.effort/runsPart }

// hard reports whether the opening is over.
func (b *budget) hard() bool { return b.exact > opening }

// slow reports whether the exact searches have had the work in which they decide most problems.
func (b *budget) slow() bool { return b.exact > b.effort/slowPart }

// left returns the work for the searches after the turns, apart from [OneMoreNodeWork].
func (b *budget) left() meter.Work { return max(b.effort*3/2-2*b.effort/sparePart-b.spent, 0) }

// until returns a context that ends with the first work after which a condition holds.
func until(parent context.Context, needless func() bool) (context.Context, context.CancelFunc) {
	return untilCause(parent, needless, context.Canceled)
}

// untilCause is [until] with a cause.
func untilCause(parent context.Context, ends func() bool, cause error) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancelCause(parent)
	return meter.With(ctx, func(work meter.Work) {
		meter.Charge(parent, work)
		if ends() {
			cancel(cause)
		}
	}), func() { cancel(nil) }
}

func workOf(effort int) meter.Work {
	return meter.Work(min(cmp.Or(effort, DefaultEffort), MaxEffort)) * meter.Second
}

// OneMoreNodeWork returns the work for the search with one more node that follows a pass.
func (a *Answer) OneMoreNodeWork() meter.Work { return workOf(a.Effort) / sparePart }

// WaitsWork returns the work for testing the waits of a counterexample that a search with some effort has found.
func WaitsWork(effort int) meter.Work { return workOf(effort) / followPart }

// CauseWork returns the work for the cause of such a counterexample. A low effort does not shorten it.
func CauseWork(effort int) meter.Work { return workOf(max(effort, DefaultEffort)) }
