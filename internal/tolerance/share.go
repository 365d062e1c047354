package tolerance

import (
	"context"
	"slices"

	"molly/internal/spec/implies"
	"molly/verify"
)

// This file lets the rows share their results. A counterexample applies to every row that admits it, and
// a proof to the rows that lie within its own.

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
		for k := 0; err == nil && k < len(rows); k++ {
			other := &rows[k]
			better := a.admitted(ctx, c, row, other, class(other))
			if better == nil && c.provedBy(row, class, a.base, other) {
				better = &Outcome{Verdict: Proved, Spec: row.Spec}
			}
			if better != nil {
				*o, learned = *better, true
				break
			}
		}
	}
	return learned
}

// admitted returns the break of another row as an outcome of a check, or nil if the row of that check does not
// admit its scenario. The outcome may be nil.
func (a *analysis) admitted(ctx context.Context, c *check, row, other *Row, broken *Outcome) *Outcome {
	if broken == nil || broken.Verdict != Breaks || (a.onlyRestarts(row) && len(broken.Scenario.Crashes()) > 0) {
		return nil
	}
	// Otherwise the same faults could give another run, which may recover.
	traits := implies.For(c.Program, row.Nodes)
	if !includes(traits, row, other) && !includes(traits, other, row) {
		return nil
	}
	o := *broken
	o.Spec = row.Spec
	o.Spec.EOT, o.Spec.EFF, o.Spec.CrashUntil = broken.Spec.EOT, broken.Spec.EFF, broken.Spec.CrashUntil
	if row.Spec.EFF <= 1 { // the row does not let Molly choose EFF
		o.Spec.EFF = row.Spec.EFF
	}
	// One run is cheap, and a timeout must not hide a known break.
	run, err := replay(context.WithoutCancel(ctx), c.Program, c.Options, &o)
	if err != nil { // also if the scenario is not admissible
		return nil
	}
	sameViolation := func(p, q verify.Violation) bool { return p.Fact.Equal(q.Fact) }
	if !slices.EqualFunc(run.Violated, broken.Violated, sameViolation) {
		return nil
	}
	o.Violated = run.Violated
	// A wider row may have a smaller scenario, but it has the same runs without faults.
	o.Minimal = broken.Minimal && (broken.Scenario.Size() <= 1 || includes(traits, other, row))
	return &o
}
