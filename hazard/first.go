package hazard

import (
	"context"
	"slices"

	"molly/failure"
	"molly/hazard/cnf"
	"molly/hazard/solver"
)

// first minimizes best's sorted list of faults and inputs lexicographically.
func (c *minimizer) first(ctx context.Context) error {
	return c.firstList(ctx, c.faultOrder())
}

func (c *minimizer) faultOrder() ordering {
	return ordering{c.search.clauses.Variables(), failure.Fault.Compare, func(s failure.Scenario) []failure.Fault { return s }}
}

// An ordering defines a lexicographic order on scenarios: the possible elements, sorted, and how to
// extract them from a scenario.
type ordering struct {
	all     []cnf.Variable
	compare func(f, g failure.Fault) int
	of      func(failure.Scenario) []failure.Fault
}

// firstList minimizes best lexicographically under l.
//
// It fixes one list position at a time, to the smallest fault that sorts after the one just fixed and
// occurs in some remaining solution. All solutions have lists of the same length.
func (c *minimizer) firstList(ctx context.Context, l ordering) error {
	all, best := l.all, l.of(c.best)
	low := 0
	// The previous solution is a lower bound while it shares the prefix fixed so far.
	last := l.of(c.search.last)
	for position := range best {
		// Invariant: best has all[high] at this position, and no solution has any of all[:low] there.
		high := l.index(best[position])
		if !c.diverged {
			low = max(low, l.index(last[position]))
		}
		for middle := high; low < high; middle = low + (high-low+1)/2 {
			found, err := c.some(ctx, all[low:middle])
			if err != nil {
				return err
			}
			if found {
				best = l.of(c.best)
				high = l.index(best[position])
			} else {
				low = middle
			}
		}
		c.diverged = c.diverged || all[high].Fault != last[position]
		c.assume = append(c.assume, all[high].Happens)
		low = high + 1
	}
	return nil
}

func (l ordering) index(f failure.Fault) int {
	i, ok := slices.BinarySearchFunc(l.all, f, func(k cnf.Variable, f failure.Fault) int { return l.compare(k.Fault, f) })
	if !ok {
		panic("hazard: a scenario has the fault " + f.String() + ", which the search does not know")
	}
	return i
}

// earlier looks for a solution that is lexicographically smaller than best, and stores it in best.
// The old best need not be a solution.
//
// Such a solution shares a prefix with best and continues with a smaller fault. All solutions have
// the same inputs and number of faults.
func (c *minimizer) earlier(ctx context.Context) (bool, error) {
	clauses := c.search.clauses
	order := c.faultOrder()
	all := order.all
	earlier := clauses.NewVar()
	differs := []solver.Literal{-earlier}
	next := 0
	var before solver.Literal // implies the prefix of best so far; 0 if it is empty
	for _, f := range c.best {
		here := clauses.NewVar()
		clause := []solver.Literal{-here}
		at := order.index(f)
		for _, between := range all[next:at] {
			clause = append(clause, between.Happens)
		}
		next = at + 1
		if len(clause) > 1 {
			clauses.Add(clause...)
			if before != 0 {
				clauses.Add(-here, before)
			}
			differs = append(differs, here)
		}
		prefix := clauses.NewVar()
		clauses.Add(-prefix, all[at].Happens)
		if before != 0 {
			clauses.Add(-prefix, before)
		}
		before = prefix
	}
	clauses.Add(differs...)
	found, err := c.ask(ctx, earlier)
	clauses.Add(-earlier)
	return found, err
}

// some looks for a solution that has one of the given faults.
func (c *minimizer) some(ctx context.Context, faults []cnf.Variable) (bool, error) {
	clauses := c.search.clauses
	if len(faults) == 1 {
		return c.ask(ctx, faults[0].Happens)
	}
	active := clauses.NewVar()
	clause := make([]solver.Literal, 0, len(faults)+1)
	clause = append(clause, -active)
	for _, f := range faults {
		clause = append(clause, f.Happens)
	}
	clauses.Add(clause...)
	found, err := c.ask(ctx, active)
	clauses.Add(-active)
	return found, err
}
