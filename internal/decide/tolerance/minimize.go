package tolerance

import (
	"context"
	"slices"

	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/decide"
)

// This file removes the faults that a break does not need, if no solver has minimized it. A search that
// finds a break at once leaves itself little work for that, but the table states the number of faults.

// minimizingWork limits the runs that minimize one break.
const minimizingWork = 2 * meter.Second

// minimized returns an outcome with no more faults than the given one.
func (c *check) minimized(ctx context.Context, o *Outcome) *Outcome {
	if o.Verdict != Breaks || o.Minimal {
		return o
	}
	ctx, cancel := meter.WithLimit(ctx, minimizingWork)
	defer cancel()
	try := func(faults failure.Scenario) bool {
		if ctx.Err() != nil || len(faults) >= len(o.Scenario) {
			return false
		}
		smaller := c.retest(ctx, decide.Run{Spec: o.Spec, Faults: faults}, o.loops)
		if smaller == nil || smaller.Verdict != Breaks {
			return false
		}
		smaller.Permanent = smaller.Permanent || o.Permanent // that is a fact about the row
		smaller.Minimal = len(faults) == 0
		o = smaller
		return true
	}
	// Lost messages often only delay the protocol until a late crash. No single one of them can then go.
	ofNodes := slices.DeleteFunc(slices.Clone(o.Scenario), func(f failure.Fault) bool { return f.Kind.OfMessage() })
	if !try(ofNodes) {
		try(withFirstCrashes(ofNodes))
	}
	for size := (len(o.Scenario) + 1) / 2; size > 0 && ctx.Err() == nil; {
		deleted := false
		for end := len(o.Scenario); end > 0; end = min(end-size, len(o.Scenario)) {
			deleted = try(slices.Delete(slices.Clone(o.Scenario), max(end-size, 0), end)) || deleted
		}
		if size > 1 || !deleted {
			size /= 2
		}
	}
	return o
}

// withFirstCrashes moves each crash to the first round.
func withFirstCrashes(sc failure.Scenario) failure.Scenario {
	moved := slices.Clone(sc)
	for i := range moved {
		if moved[i].Kind == failure.Crash {
			moved[i].Time = 1
		}
	}
	return failure.NewScenario(moved...)
}

// takeSmallerBreaks replaces each break of a row that may not be minimal by one of another row with
// fewer faults, and reports whether there is one.
func (a *analysis) takeSmallerBreaks(ctx context.Context, row *Row, rows []Row) (taken bool) {
	names := [][]string{a.Safety, a.Result.Progress}
	for i, class := range []func(*Row) *Outcome{safetyOf, progressOf} {
		o := class(row)
		if o == nil || o.Verdict != Breaks || o.Minimal {
			continue
		}
		c, err := a.newCheck(row, names[i], nil)
		for k := 0; err == nil && k < len(rows); k++ {
			seen := class(&rows[k])
			if seen == nil || seen.Verdict != Breaks || seen.Scenario.Size() >= o.Scenario.Size() {
				continue
			}
			if smaller := a.admitted(ctx, c, row, &rows[k], seen); smaller != nil && smaller.Verdict == Breaks {
				*o, taken = *smaller, true
			}
		}
	}
	return taken
}
