package hazard

import (
	"cmp"
	"context"
	"slices"

	"molly/failure"
	"molly/hazard/cnf"
)

// smallest minimizes best's failure.Measure and inputs, and fixes them by assumptions.
func (c *minimizer) smallest(ctx context.Context) error {
	if err := c.fewest(ctx); err != nil {
		return err
	}
	c.diverged = c.best.Size() != c.search.last.Size()
	for _, step := range []func(context.Context) error{
		c.least(cnf.Inputs), c.firstInputs,
		c.least(cnf.NotLate), c.least(cnf.Rounds),
		c.latest,
		c.least(cnf.NotBack), c.least(cnf.Down),
	} {
		if err := step(ctx); err != nil {
			return err
		}
	}
	return nil
}

// least returns a function that minimizes the cost m of c.best and fixes it by a SAT assumption.
func (c *minimizer) least(m cnf.Measure) func(context.Context) error {
	return func(ctx context.Context) error {
		s := c.search
		if !m.Matters(s.spec) {
			return nil
		}
		// Invariant: the cost m is high for c.best, and at least low for every solution.
		low, high := 0, m.Of(c.best)
		if !c.diverged {
			low = m.Of(s.last)
		}
		// The CNF of a cardinality constraint is quadratic in its bound, so try small bounds first.
		for try := low; low < high; try = low + min(low+8, (high-low)/2) {
			atMost, ok := s.clauses.AtMostOf(m, try)
			if !ok {
				break
			}
			found, err := c.ask(ctx, atMost)
			if err != nil {
				return err
			}
			if found {
				high = m.Of(c.best)
			} else {
				low = try + 1
			}
		}
		c.diverged = c.diverged || high != m.Of(s.last)
		c.fixMeasure(m)
		return nil
	}
}

// fixMeasure adds the assumption that a measure is at most that of best.
func (c *minimizer) fixMeasure(m cnf.Measure) {
	if !m.Matters(c.search.spec) {
		return
	}
	if atMost, ok := c.search.clauses.AtMostOf(m, m.Of(c.best)); ok {
		c.assume = append(c.assume, atMost)
	}
}

// firstInputs minimizes the list of inputs lexicographically and fixes it by assumptions.
func (c *minimizer) firstInputs(ctx context.Context) error {
	if c.search.spec.Inputs == nil {
		return nil
	}
	return c.firstList(ctx, c.inputOrder())
}

// inputOrder orders the program's optional inputs by declaration and time.
func (c *minimizer) inputOrder() ordering {
	compare := func(f, g failure.Fault) int {
		return cmp.Or(cmp.Compare(f.D, g.D), cmp.Compare(f.Time, g.Time))
	}
	var all []cnf.Variable
	for _, v := range c.search.clauses.Variables() {
		if v.Kind == failure.Input {
			all = append(all, v)
		}
	}
	slices.SortFunc(all, func(a, b cnf.Variable) int { return compare(a.Fault, b.Fault) })
	return ordering{all, compare, failure.Scenario.Inputs}
}

// fixSize adds SAT assumptions that limit solutions to the inputs and failure.Measure of c.best,
// which must already have the fewest faults.
func (c *minimizer) fixSize(ctx context.Context) error {
	if c.search.spec.Inputs != nil {
		in := c.inputOrder()
		for _, f := range c.best.Inputs() {
			c.assume = append(c.assume, in.all[in.index(f)].Happens)
		}
	}
	for _, m := range []cnf.Measure{cnf.Inputs, cnf.NotLate, cnf.Rounds, cnf.NotBack, cnf.Down} {
		c.fixMeasure(m)
	}
	last := c.search.last
	c.diverged = c.best.Measure() != last.Measure() || !slices.Equal(c.best.Inputs(), last.Inputs())
	return c.fixCrashTimes(ctx)
}
