package tolerance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"molly/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/implies"
	"molly/verify"
)

// checkRow decides a row that has no verdict yet.
func (a *analysis) checkRow(ctx context.Context, row *Row, others neighbors) {
	if row.Verdict == "" && !a.classified {
		row.Verdict, row.Reason = Undecided, a.Own().Reason
	}
	a.runRow(ctx, row, func(ctx context.Context) error {
		if row.Verdict != "" {
			return nil
		}
		return a.decide(ctx, row, others)
	})
}

// runRow runs a task on a row within the row's remaining time, and then updates its verdict.
func (a *analysis) runRow(ctx context.Context, row *Row, task func(context.Context) error) {
	a.pool.run(row.Name, func() error {
		ctx, cancel := a.budget(ctx, row.spent)
		defer cancel()
		start := time.Now()
		err := task(ctx)
		row.spent += time.Since(start)
		if outcomes := row.Outcomes(); err == nil && len(outcomes) > 0 {
			row.Verdict = weakest(outcomes)
			row.Hint = cmp.Or(hint(a.Program, row), roleHint(row), a.partHint(ctx, row))
			row.Idle = a.idleNode(ctx, row)
		}
		return err
	})
}

// decide checks both classes of invariants in a row. Both bounded searches precede the proofs, so
// that a slow proof of one class cannot hide a break of the other.
func (a *analysis) decide(ctx context.Context, row *Row, others neighbors) (err error) {
	smaller, wider := others.smaller, others.wider
	var safety, progress *check
	if len(a.Safety) > 0 {
		if safety, err = a.newCheck(row, a.Safety, smaller.Safety); err != nil {
			return err
		}
		// One proof of the combination is cheaper than one for each kind of fault.
		safety.postpone = smaller.Safety.alwaysHolds() && row.Name != CombinedRow && len(row.Nodes) == len(a.Nodes)
		safety.proved = safety.provedBy(row, safetyOf, smaller, wider)
		safety.begin(ctx)
	}
	if len(a.Result.Progress) > 0 || a.Program.JudgesPersistence() {
		if progress, err = a.newCheck(row, a.Result.Progress, smaller.Progress); err != nil {
			return err
		}
		progress.proved = progress.provedBy(row, progressOf, smaller, wider)
		progress.begin(ctx)
	}
	if safety != nil {
		row.Safety, err = a.decideClass(ctx, safety, row)
	}
	if progress != nil && err == nil {
		row.Progress, err = a.decideClass(ctx, progress, row)
	}
	return err
}

// newCheck prepares the check of the named invariants, or without names of all, in a row.
func (a *analysis) newCheck(row *Row, names []string, smaller *Outcome) (*check, error) {
	p, err := row.program.Select(names...)
	c := &check{program: p, options: a.search, effort: max(a.Effort, 1), ownEFF: a.Spec.EFF}
	c.options.Spec, c.options.Nodes = row.Spec, row.Nodes
	if smaller != nil && smaller.Verdict == Certified {
		c.unprovable = smaller.Reason
	}
	return c, err
}

func safetyOf(r *Row) *Outcome   { return r.Safety }
func progressOf(r *Row) *Outcome { return r.Progress }

// provedBy reports whether a row lies between two rows in which a class of invariants always holds.
// The wider row shows that they hold, and the smaller that they are not vacuous.
func (c *check) provedBy(row *Row, class func(*Row) *Outcome, smaller *Row, wider ...*Row) bool {
	traits := implies.For(c.program, row.Nodes)
	covers := func(w *Row) bool { return class(w).alwaysHolds() && includes(traits, w, row) }
	return class(smaller).alwaysHolds() && includes(traits, row, smaller) && slices.ContainsFunc(wider, covers)
}

// includes reports whether a proof without recovery time under the row wide is also one under the row
// narrow.
func includes(traits implies.Program, wide, narrow *Row) bool {
	return slices.Equal(wide.Nodes, narrow.Nodes) &&
		traits.Covers(implies.Unbounded(wide.Spec), implies.Unbounded(narrow.Spec)) == nil
}

// decideClass runs a check, unless other rows have decided it.
func (a *analysis) decideClass(ctx context.Context, c *check, row *Row) (*Outcome, error) {
	if c.proved {
		return &Outcome{Verdict: Proved, Spec: row.Spec}, nil
	}
	found, err := c.decide(ctx)
	if err == nil && len(found.Scenario.Crashes()) > 0 && a.onlyRestarts(row) && !c.program.JudgesPersistence() {
		c.program, c.postpone = exemptingCrashes(c.program), false
		c.first, c.unminimized = nil, nil
		found, err = c.decide(ctx)
		found.IfRestarted = found.Verdict.Holds()
	}
	if err == nil {
		return &found, nil
	}
	reason := describeError(ctx, err)
	if found.Verdict == Certified {
		reason += fmt.Sprintf(" in the proof; a search certifies %s under %v", c.subject(), found.Spec)
	}
	return &Outcome{Verdict: Undecided, Spec: row.Spec, Reason: reason}, fatal(err, row)
}

// alwaysHolds reports whether o is a proof without recovery time, exemptions or vacuous invariants.
// Any model between two such proofs has the same outcome.
func (o *Outcome) alwaysHolds() bool {
	return o != nil && o.Verdict == Proved && o.Recovery == 0 && !o.IfRestarted && o.Vacuous == nil
}

// onlyRestarts reports whether a row allows crashes only for the sake of restarts.
func (a *analysis) onlyRestarts(row *Row) bool {
	combinesCrashes := slices.ContainsFunc(row.Combines, func(name string) bool { return a.Row(name).Crashes() > 0 })
	return a.base.Spec.Crashes == 0 && row.Spec.Restarts > 0 && !combinesCrashes
}

// fatal returns err if it invalidates the whole table instead of leaving one row undecided.
func fatal(err error, row *Row) error {
	_, internal := errors.AsType[*verify.InternalError](err)
	_, overflow := errors.AsType[*verify.ProgramError](err)
	if internal || overflow && row.Name == OwnRow {
		return err
	}
	return nil
}

func describeError(ctx context.Context, err error) string {
	err = cmp.Or(context.Cause(ctx), err)
	limit, tooLarge := errors.AsType[*eval.LimitError](err)
	switch {
	case tooLarge:
		return fmt.Sprintf("more than %d %s; raise --max-facts", limit.Limit, limit.What)
	case errors.Is(err, context.DeadlineExceeded):
		return "timed out"
	case errors.Is(err, context.Canceled):
		return "interrupted"
	}
	return err.Error()
}

// hint points out a break that any spec without stable storage or exemptions has.
func hint(p *datalog.Program, row *Row) string {
	if row.Verdict != Breaks {
		return ""
	}
	broken := row.Decisive()
	if slices.ContainsFunc(broken.Scenario, isOutage) && len(p.Stable) == 0 {
		return "The spec has no stable relation, so a restart loses all state."
	}
	for _, crash := range broken.Scenario.Crashes() {
		if p.Crash == datalog.NoRelation && slices.Contains(broken.Violated[0].Written()[0].Args, datalog.String(crash.Node)) {
			return "No rule reads crash, so the invariant does not exempt the crashed node " + crash.Node + "."
		}
	}
	return ""
}

func isOutage(f failure.Fault) bool { return f.Kind == failure.Outage }

// partHint points out a break in which an asynchronous network separates the tuples of what may be
// one message.
func (a *analysis) partHint(ctx context.Context, row *Row) string {
	if row.Verdict != Breaks || !row.Spec.Async || ctx.Err() != nil {
		return ""
	}
	broken := row.Decisive()
	c := check{program: row.program, options: a.search}
	c.options.Nodes = row.Nodes
	judged, err := c.replay(ctx, broken.Spec, broken.Scenario)
	if err != nil {
		return "" // the break stands without the hint
	}
	s, found := verify.Separated(judged.Run)
	if !found {
		return ""
	}
	text := "The scenario separates tuples that were sent together."
	if declaration := s.Declaration(judged.Run.Program()); declaration != "" {
		text += " If they are one message, declare: " + declaration
	}
	return text
}
