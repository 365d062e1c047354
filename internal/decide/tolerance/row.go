package tolerance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/spec/implies"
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

// runRow runs a task on a row within the limit of a row, and then updates its verdict.
func (a *analysis) runRow(ctx context.Context, row *Row, task func(context.Context) error) {
	a.pool.run(row.Name, func() error {
		ctx, cancel := a.budget(a.countingTowardSlow(ctx))
		defer cancel()
		err := task(ctx)
		if err == nil && len(row.Outcomes()) > 0 {
			a.conclude(ctx, row)
		}
		return err
	})
}

// conclude sets the verdict of a row from its outcomes.
func (a *analysis) conclude(ctx context.Context, row *Row) {
	row.Verdict = weakest(row.Outcomes())
	row.Hint = cmp.Or(hint(row.program, row), roleHint(row), a.partHint(ctx, row))
	row.Idle = a.idleNode(ctx, row)
}

// decide checks both classes of invariants in a row. They take turns, so that a slow proof of one class
// cannot hide a break of the other.
func (a *analysis) decide(ctx context.Context, row *Row, others neighbors) error {
	var tasks []meter.Task
	var errs [2]error
	add := func(outcome **Outcome, names []string, class func(*Row) *Outcome) {
		err := &errs[len(tasks)]
		tasks = append(tasks, meter.Task{Share: meter.Quanta(1), Run: func(ctx context.Context) bool {
			*outcome, *err = a.decideClass(ctx, row, names, class, others)
			return false
		}})
	}
	if len(a.Safety) > 0 {
		row.Safety = &Outcome{Verdict: Undecided, Spec: row.Spec}
		add(&row.Safety, a.Safety, safetyOf)
	}
	if len(a.Result.Progress) > 0 || a.Program.JudgesPersistence() {
		row.Progress = &Outcome{Verdict: Undecided, Spec: row.Spec}
		add(&row.Progress, a.Result.Progress, progressOf)
	}
	meter.Interleave(ctx, tasks...)
	for _, o := range row.Outcomes() {
		if o.Verdict == Undecided && o.Reason == "" { // the context ended before its first turn
			*o = *endedEarly(ctx, o.Spec, nil)
		}
	}
	return cmp.Or(errs[:]...)
}

func safetyOf(r *Row) *Outcome   { return r.Safety }
func progressOf(r *Row) *Outcome { return r.Progress }

// provedBy reports whether a row lies between two rows in which a class of invariants always holds.
// The wider row shows that they hold, and the smaller that they are not vacuous.
func (c *check) provedBy(row *Row, class func(*Row) *Outcome, smaller, wider *Row) bool {
	traits := implies.For(c.Program, row.Nodes)
	return class(smaller).alwaysHolds() && includes(traits, row, smaller) &&
		class(wider).alwaysHolds() && includes(traits, wider, row)
}

// provedByLemmas reports whether the proof of a smaller row extends to the faults of a row.
func (c *check) provedByLemmas(row *Row, class func(*Row) *Outcome, smaller *Row) bool {
	proved := class(smaller)
	if !proved.alwaysHolds() || proved.lemmas == nil {
		return false
	}
	keepsWitnesses := includes(implies.For(c.Program, row.Nodes), row, smaller)
	return keepsWitnesses && proved.lemmas.CoversSafety(c.Program, row.Spec)
}

// includes reports whether a proof without recovery time under the row wide is also one under the row
// narrow.
func includes(traits implies.Program, wide, narrow *Row) bool {
	return slices.Equal(wide.Nodes, narrow.Nodes) &&
		traits.Covers(implies.Unbounded(wide.Spec), implies.Unbounded(narrow.Spec)) == nil
}

// decideClass runs a check, unless other rows have decided it.
func (a *analysis) decideClass(ctx context.Context, row *Row, names []string, class func(*Row) *Outcome, others neighbors) (*Outcome, error) {
	c, err := a.newCheck(row, names, class(others.smaller))
	if err != nil {
		return &Outcome{Verdict: Undecided, Spec: row.Spec, Reason: err.Error()}, err
	}
	for _, narrower := range others.narrower {
		broken := a.admitted(ctx, c, row, narrower, class(narrower))
		// Further sampled runs would hardly find a smaller scenario.
		if broken != nil && broken.Verdict == Breaks && (broken.Minimal || a.large) {
			return broken, nil
		}
	}
	if c.provedByLemmas(row, class, others.smaller) {
		return c.extended(ctx, class(others.smaller).proof), nil
	}
	if proved := a.knownProof(row, c); proved != nil {
		return proved, nil
	}
	if known := a.knownRuns(ctx, row, c, names); known != nil {
		return c.minimized(ctx, known), nil
	}
	found, err := c.decide(ctx)
	if len(found.Scenario.Crashes()) > 0 && a.onlyRestarts(row) && !c.Program.JudgesPersistence() {
		c.Program, c.how.Stored = exemptingCrashes(c.Program), nil
		found, err = c.decide(ctx)
		found.IfRestarted = found.Verdict.Holds() || found.Runs > 0
	}
	return c.minimized(ctx, found), fatal(err, row)
}

// knownProof returns the outcome of a check of the own row, if the choice of its bounds has proved it.
func (a *analysis) knownProof(row *Row, c *check) *Outcome {
	proof := a.known.WholeProof()
	if row != a.Own() || proof == nil || a.known.Asked.OpenEFF != c.OpenEFF {
		return nil
	}
	// Only the invariants other than never rules contribute to the recovery time.
	others := func(p *datalog.Program) int { return len(p.Invariants()) - len(decide.NeverNames(p)) }
	switch others(c.Program) {
	case others(a.Program):
		return &Outcome{Verdict: Proved, Spec: row.Spec, Recovery: proof.Recovery, lemmas: c.extentOfLemmas(proof), proof: proof}
	case 0:
		return &Outcome{Verdict: Proved, Spec: row.Spec}
	}
	return nil
}

// alwaysHolds reports whether o is a proof without recovery time, exemptions, doubts or vacuous invariants.
// Any model between two such proofs has the same outcome.
func (o *Outcome) alwaysHolds() bool {
	return o != nil && o.Verdict == Proved && o.Recovery == 0 && !o.IfRestarted && o.Vacuous == nil && o.doubts == nil
}

// onlyRestarts reports whether a row allows crashes only for the sake of restarts.
func (a *analysis) onlyRestarts(row *Row) bool {
	combinesCrashes := slices.ContainsFunc(row.Combines, func(name string) bool { return a.Row(name).Crashes() > 0 })
	return a.base.Spec.Crashes == 0 && row.Spec.Restarts > 0 && !combinesCrashes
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
	judged, err := replay(ctx, row.program, row.Problem(a.search).Options, row.Decisive())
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
