package validate

import "molly/internal/base/meter"

// repeats skips the tests that a phase has passed before. A small spec has few different short runs, and even fewer
// different sequences of tuples.
//
// A skipped test still shortens the budget of the phase, which would otherwise spend the saved work on further runs.
type repeats struct {
	budget *meter.Budget
	passed map[string]meter.Work // by the key of a test
}

func newRepeats(budget *meter.Budget) *repeats {
	return &repeats{budget: budget, passed: map[string]meter.Work{}}
}

// passes reports whether a test passes, and runs it unless one with the same key has.
func (r *repeats) passes(key string, test func() bool) bool {
	before := r.budget.Left()
	if work, known := r.passed[key]; known {
		r.budget.Lower(before - work)
		return true
	}
	if !test() {
		return false
	}
	r.passed[key] = before - r.budget.Left()
	return true
}
