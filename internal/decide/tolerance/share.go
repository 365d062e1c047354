package tolerance

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"molly/failure"
	"molly/internal/spec/implies"
)

// This file lets the rows share their results. A violating run is tested in every row that admits it,
// and a proof applies to the rows that lie within its own.

// shareBeforeCombination shares the results of all rows but the last. If the own model gets a break, the other
// rows start again without its faults.
func (a *analysis) shareBeforeCombination(ctx context.Context) {
	rows := a.Rows[:len(a.Rows)-1]
	a.share(ctx, rows)
	if a.base == a.Own() && a.Own().Verdict == Breaks {
		a.announce(a.Own())
		a.chooseBase(true)
		a.checkAssumptions(ctx)
		a.share(ctx, rows)
	}
}

// share applies the results of some rows to those of them that know less, and reports whether a row
// before the combination gets a break. The order is fixed, so it does not matter which row has ended first.
func (a *analysis) share(ctx context.Context, rows []Row) (breaks bool) {
	for changed := true; changed; {
		changed = false
		for i := range rows {
			row := &rows[i]
			if row.SameAs != "" {
				row.reuse(rows[:i])
			} else if a.learn(ctx, row, rows) {
				a.conclude(ctx, row)
				changed = true
				breaks = breaks || (row.Verdict == Breaks && row.Name != CombinedRow)
			} else if a.takeSmallerBreaks(ctx, row, rows) {
				a.conclude(ctx, row)
				changed = true
			}
		}
	}
	return breaks
}

// learn replaces the open outcomes of a row that other rows decide, and reports whether there are any.
func (a *analysis) learn(ctx context.Context, row *Row, rows []Row) (learned bool) {
	names := [][]string{a.Safety, a.Result.Progress}
	for i, class := range []func(*Row) *Outcome{safetyOf, progressOf} {
		o := class(row)
		if o == nil || o.Verdict == Breaks || o.Verdict == Proved {
			continue
		}
		c, err := a.newCheck(row, names[i], nil)
		for k := 0; err == nil && k < len(rows) && o.Verdict != Breaks && o.Verdict != Proved; k++ {
			other := &rows[k]
			if other == row || other.SameAs != "" {
				continue
			}
			var shared *Outcome
			// An unresolved run is costly to follow, so it only tests a pass.
			if seen := class(other); seen != nil && (seen.Verdict == Breaks || o.Verdict == Certified) {
				shared = a.admitted(ctx, c, row, other, seen)
			}
			if shared == nil && c.provedBy(row, class, a.base, other) {
				shared = &Outcome{Verdict: Proved, Spec: row.Spec, wider: cmp.Or(class(other).wider, new(*other))}
			}
			learned = o.update(shared) || learned
		}
	}
	return learned
}

// update replaces an open outcome by one from another search, which may be nil, and reports whether
// it has. An undecided outcome stands for a violation that was not cleared, so it withdraws a pass.
func (o *Outcome) update(other *Outcome) bool {
	if other == nil || (other.Verdict == Undecided && o.Verdict == Undecided) {
		return false
	}
	*o = *other
	return true
}

// admitted returns the outcome of a check that follows from the violating run of another row, or nil if
// there is none. It is a break, or undecided if that run is neither confirmed nor cleared. The
// outcome of the other row may be nil.
func (a *analysis) admitted(ctx context.Context, c *check, row, other *Row, seen *Outcome) *Outcome {
	run := seen.violatingRun()
	if run == nil || (a.onlyRestarts(row) && len(failure.Scenario(run.Faults).Crashes()) > 0) {
		return nil
	}
	if !slices.Equal(row.Nodes, other.Nodes) {
		return nil
	}
	// Neither row needs to include the other: the run may use only what they have in common.
	traits := implies.For(c.Program, row.Nodes)
	widens, narrows := includes(traits, row, other), includes(traits, other, row)
	o := row.retest(ctx, c, seen)
	hasLateFaults := row.Spec.EFF > 1 || other.Spec.EFF <= 1
	breaksToo := seen.Verdict == Breaks && widens && hasLateFaults
	switch {
	case o == nil && breaksToo: // the row expresses those faults in another way
		reason := fmt.Sprintf("it includes the row %s, which breaks", other.Name)
		return &Outcome{Verdict: Undecided, Spec: row.Spec, Reason: reason}
	case o != nil && o.Verdict == Breaks:
		// A wider row may have a smaller scenario, but it has the same runs without faults.
		o.Minimal = seen.Minimal && (seen.Scenario.Size() <= 1 || narrows)
		o.Permanent = o.Permanent || (seen.Permanent && breaksToo)
	}
	return o
}
