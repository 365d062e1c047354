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
	"molly/verify"
)

// checkRow decides a row that has no verdict yet.
func (a *analysis) checkRow(ctx context.Context, row *Row, others neighbors) {
	if row.Verdict == "" && a.safety == nil && a.progress == nil {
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
			row.Hint = cmp.Or(hint(a.Program, row), a.partHint(ctx, row))
		}
		return err
	})
}

// decide checks both classes of invariants in a row.
func (a *analysis) decide(ctx context.Context, row *Row, others neighbors) (err error) {
	smaller, wider := others.smaller, others.wider
	if a.safety != nil {
		c := a.newCheck(a.safety, row, smaller.Safety)
		// One proof of the combination is cheaper than one for each kind of fault.
		c.postpone = smaller.Safety.alwaysHolds() && row.Name != CombinedRow && len(row.Nodes) == len(a.Nodes)
		if c.postpone && wider.Safety != nil && wider.Safety.postponed {
			c.certified = &Outcome{Verdict: Certified, Spec: row.Spec}
		}
		if row.Safety, err = a.decideClass(ctx, c, row, smaller.Safety, wider.Safety); err != nil {
			return err
		}
	}
	if a.progress != nil {
		c := a.newCheck(a.progress, row, smaller.Progress)
		row.Progress, err = a.decideClass(ctx, c, row, smaller.Progress, wider.Progress)
	}
	return err
}

func (a *analysis) newCheck(p *datalog.Program, row *Row, smaller *Outcome) *check {
	c := &check{program: p, options: a.search, effort: max(a.Effort, 1)}
	c.options.Spec, c.options.Nodes = row.Spec, row.Nodes
	if smaller != nil && smaller.Verdict == Certified {
		c.unprovable = smaller.Reason
	}
	return c
}

// decideClass runs a check, unless the outcomes in a smaller and a wider model decide it.
func (a *analysis) decideClass(ctx context.Context, c *check, row *Row, smaller, wider *Outcome) (*Outcome, error) {
	if smaller.alwaysHolds() && wider.alwaysHolds() {
		return &Outcome{Verdict: Proved, Spec: row.Spec}, nil
	}
	found, err := c.decide(ctx)
	if err == nil && len(found.Scenario.Crashes()) > 0 && a.onlyRestarts(row) && !c.program.JudgesPersistence() {
		c.program, c.postpone, c.certified = exemptingCrashes(c.program), false, nil
		found, err = c.decide(ctx)
		found.IfRestarted = found.Verdict.Holds()
	}
	if err == nil {
		return &found, nil
	}
	reason := describeError(ctx, err)
	if found.Verdict == Certified {
		reason += fmt.Sprintf(" in the proof; no violation under %v", found.Spec)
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
		if p.Crash == datalog.NoRelation && slices.Contains(broken.Violated[0].Args, datalog.String(crash.Node)) {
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
	judged, err := a.newCheck(a.Program, row, nil).replay(ctx, broken.Spec, broken.Scenario)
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
