package hazard

import "context"

// latest maximizes the sum of the crash and outage start times, and fixes it by an assumption.
func (c *minimizer) latest(ctx context.Context) error {
	crashes := c.search.clauses.MaxCrashes(c.best.Size())
	// Invariant: c.best's crash times sum to low, and no solution's sum exceeds high.
	low, high := c.best.CrashTimes(), crashes*c.search.spec.EOT
	try := low + 1
	if !c.diverged {
		high = c.search.last.CrashTimes()
		try = high // the next solution often has the same sum as the last
	}
	for ; low < high; try = low + (high-low+1)/2 {
		reached, ok, err := c.search.clauses.CrashTimes(ctx, crashes, try)
		if err != nil {
			return err
		}
		if !ok {
			high = try - 1
			continue
		}
		found, err := c.ask(ctx, reached)
		if err != nil {
			return err
		}
		if found {
			low = c.best.CrashTimes()
		} else {
			high = try - 1
		}
	}
	c.diverged = c.diverged || c.best.CrashTimes() != c.search.last.CrashTimes()
	return c.fixCrashTimes(ctx)
}

// fixCrashTimes adds the assumption that the sum of the crash times is at least that of best.
func (c *minimizer) fixCrashTimes(ctx context.Context) error {
	sum := c.best.CrashTimes()
	if sum == 0 {
		return nil // trivially true
	}
	reached, ok, err := c.search.clauses.CrashTimes(ctx, c.search.clauses.MaxCrashes(c.best.Size()), sum)
	if ok {
		c.assume = append(c.assume, reached)
	}
	return err
}
