package decide

import (
	"cmp"

	"molly/internal/base/meter"
)

// Without a counterexample to minimize, all searches for an answer and its notes share 1.5 times the effort. The
// engines take up to 1.25 times, and the later searches get what is left.

// The parts divide the effort to give the most that a search after the verdict takes.
const (
	warningsPart = 5
	oneMorePart  = 40
	// slackPart is for the work that each search does beyond its limit, because it charges in installments.
	slackPart = 40
)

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
