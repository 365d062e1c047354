package prove

import (
	"slices"

	"molly/internal/base/meter"
	"molly/internal/proof/portfolio"
	"molly/internal/proof/search/interleave"
	"molly/internal/proof/trusted/sentset"
)

// A search for lemmas begins to guess once its samples have closed the universe, and it then usually succeeds.
// The lemmas that lack a proof first multiply, because each proof needs further guesses. Their number falls only
// toward the end, so a search in which it stays high can need any amount of work.

// convergence has the signs by which one induction is judged.
type convergence struct {
	level
	work       meter.Work
	guessing   bool // the universe has closed
	open, peak int  // the lemmas without a proof
}

func (c *convergence) observe(open int) {
	c.guessing, c.open, c.peak = true, open, max(c.peak, open)
}

func (c *convergence) prospect() portfolio.Prospect {
	// With the timing of messages, the abstract system is hardly simpler than the exact one. If it has a timing
	// too, the exact one is usually far larger.
	consumes := c.precision == sentset.Punctual || c.precision == sentset.Consumed
	switch {
	case consumes && c.timing == sentset.Untimed:
		return portfolio.Doubtful
	case !c.guessing:
		return portfolio.Plausible
	case 4*c.open < 3*c.peak:
		return portfolio.Converging
	case c.work <= promisingWork:
		return portfolio.Promising
	}
	return portfolio.Plausible
}

// reportPhase reports the progress of an induction with its prospect.
func (x *induction) reportPhase(step Progress) {
	step.Latches = len(x.abstract.Universe)
	step.prospect = max(step.prospect, x.signs.prospect())
	x.report(step)
}

// samplesExercise reports whether the samples so far exercise the invariants and reach the claims.
func (x *induction) samplesExercise() bool {
	seen := interleave.Mask(0)
	for i := range x.watches {
		if x.sampler.Seen[i] != nil {
			seen |= 1 << i
		}
	}
	return !slices.ContainsFunc(x.goals, func(g watchedGoal) bool { return !g.holds(seen) })
}
