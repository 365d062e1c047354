package tolerance

import (
	"context"
	"slices"

	"molly/internal/decide"
	"molly/internal/decide/doubt"
	"molly/verify"
	"molly/verify/prove"
)

// This file fills the table of a large spec. Guided runs try to break each row. One proof attempt
// under the own model follows, whose lemmas can cover other rows too.

// Choosing returns the options with which to choose the bounds of the own model.
func Choosing(o Options) decide.Options {
	how := decide.Options{Prompt: true, Stored: o.stored}
	how.EffortIfLarge = decide.SamplingEffort * max(o.Effort, 1)
	return how
}

// sampleOwnAndAssumptions fills all rows but the last. The known answer has already sampled the own
// model, so the other rows go before the further runs for each class of the own row.
func (a *analysis) sampleOwnAndAssumptions(ctx context.Context) {
	own := a.Own()
	a.recalling = true
	a.checkOwn(context.WithoutCancel(ctx)) // it searches nothing
	a.recalling = false
	a.announce(own)
	a.checkAssumptions(ctx)
	all := len(a.Program.Invariants())
	if len(a.Safety) == all || len(a.Result.Progress) == all {
		return // the known runs were those of its only class
	}

	recalled := *own
	a.checkOwn(ctx)
	for _, class := range []func(*Row) *Outcome{safetyOf, progressOf} {
		o, earlier := class(own), class(&recalled)
		if o != nil && earlier != nil && o.stopped && (earlier.Verdict == Breaks || earlier.Runs > 0) {
			*o = *earlier
		}
	}
	if recalled.Verdict == Breaks && own.Verdict != Breaks {
		own.Verdict, own.Hint = Breaks, recalled.Hint
		a.chooseBase(true)
	}
	if own.Verdict == Breaks && recalled.Verdict != Breaks { // the other rows now start from a model without faults
		a.announce(own)
		a.checkAssumptions(ctx)
	}
	for i := range a.list {
		if row := &a.Rows[i+1]; row.SameAs == OwnRow {
			row.reuse(a.Rows[:1])
		}
	}
}

// sampleRows checks the rows between the first and the last. Those that only narrow or extend
// another row come last, because they rarely show a new break.
func (a *analysis) sampleRows(ctx context.Context) {
	var first, last []assumption
	for _, added := range a.list {
		if added.within == "" && added.newNodes <= 1 {
			first = append(first, added)
		} else {
			last = append(last, added)
		}
	}
	a.checkInOrder(ctx, slices.Concat(first, last))
}

// samplingEffort is larger for the rows whose bugs are rarer among the runs.
func (a *analysis) samplingEffort(row *Row) int {
	effort := a.samplingUnit
	switch {
	case row.Spec.Restarts > a.Spec.Restarts && row.Name != CombinedRow:
		return 4 * effort // the only restart must hit one node within a few rounds
	case len(row.Nodes) > len(a.Nodes):
		return 2 * effort // the runs are slower, and have more choices
	}
	return effort
}

// knownRuns returns the outcome of a check of the own row, if the known answer makes it unnecessary
// or the row is only recalled.
func (a *analysis) knownRuns(ctx context.Context, row *Row, c *check, names []string) *Outcome {
	if !a.large || row != a.Own() {
		return nil
	}
	known := c.outcomeOf(ctx, a.known)
	if len(names) == len(a.Program.Invariants()) || (a.recalling && known.Verdict != Breaks) {
		return known
	}
	broken := c.breakOfClass(ctx, known)
	if broken == nil && a.recalling {
		return &Outcome{Verdict: Undecided, Spec: row.Spec, Reason: "not sampled yet"}
	}
	return broken
}

// breakOfClass narrows an outcome of all invariants to those of the check. It returns nil unless they break.
func (c *check) breakOfClass(ctx context.Context, known *Outcome) *Outcome {
	if known.Verdict != Breaks {
		return nil
	}
	run, err := replay(context.WithoutCancel(ctx), c.Program, c.Options, known)
	if err != nil || len(run.Violated) == 0 {
		return nil
	}
	// Only a violation of never is known to last if the run has both kinds.
	if len(run.Violated) < len(known.Violated) && decide.NeverNames(c.Program) == nil {
		return nil
	}
	known.Violated = run.Violated
	return known
}

// proveOwn attempts the proof, and strengthens the rows that it covers.
func (a *analysis) proveOwn(ctx context.Context) {
	own := a.Own()
	if own.Verdict == Breaks || (ctx.Err() != nil && !own.Verdict.Holds()) {
		return
	}
	a.pool.run("a proof", func() error {
		problem := own.Problem(a.search)
		problem.Source = a.source
		how := decide.Options{Effort: effortUnit * max(a.Effort, 1), Seed: 1, NoDeepening: true, Stored: a.stored}
		answer, err := doubt.Decide(ctx, a.source, problem, how)
		if err == nil {
			a.known = answer
		}
		return fatal(err, own)
	})
	proof, scope := a.known.WholeProof(), a.known.Smaller(decide.Safety)
	switch {
	case a.known.Verdict.Kind == verify.Counterexample:
		a.checkRows(ctx) // they now start from a model without faults
	case proof != nil:
		a.pool.runUnlisted(func() error { return a.checkEvidence(ctx) })
		if a.Inconclusive == "" {
			a.adoptProof(ctx, proof)
		}
	case own.Verdict.Holds(): // a certificate has proved each class, but the checks of the classes omit the claims
		a.Inconclusive = "the search for runs that reach the sometimes claims has not finished"
	case scope != nil && slices.Equal(decide.NeverNames(a.Program), a.Safety):
		for _, row := range a.safetyCoveredBy(scope.Proof) {
			row.Safety.scope = scope
			row.Safety.ProvedWith = a.Claim(row, row.Safety).Restricted()
		}
	case own.Safety != nil && slices.Equal(a.known.ProvedSafe(), a.Safety):
		a.adoptSafety(ctx, own, a.known.AsWritten(decide.Safety).Proof)
	}
}

// adoptProof records a proof of every invariant under the own model.
func (a *analysis) adoptProof(ctx context.Context, proof *prove.Result) {
	for _, row := range a.safetyCoveredBy(proof) {
		a.adoptSafety(ctx, row, proof)
	}
	if o := a.Own().Progress; o != nil {
		*o = Outcome{Verdict: Proved, Spec: o.Spec, Recovery: proof.Recovery}
	}
	for i := range a.Rows {
		if row := &a.Rows[i]; row.Decisive() == nil && len(row.Outcomes()) > 0 {
			row.Verdict = weakest(row.Outcomes())
		}
	}
}

// adoptSafety records that a proof covers the safety of a row.
func (a *analysis) adoptSafety(ctx context.Context, row *Row, proof *prove.Result) {
	if c, err := a.newCheck(row, a.Safety, nil); err == nil { // the row has had this check
		spec := row.Safety.Spec
		*row.Safety = *c.extended(ctx, proof)
		row.Safety.Spec = spec
	}
}

// safetyCoveredBy returns the rows with undecided safety to which a proof of the own row extends.
func (a *analysis) safetyCoveredBy(proof *prove.Result) (list []*Row) {
	c, err := a.newCheck(a.Own(), a.Safety, nil)
	if err != nil {
		return nil
	}
	proved := *a.Own()
	proved.Safety = &Outcome{Verdict: Proved, lemmas: c.extentOfLemmas(proof)}
	for i := range a.Rows {
		row := &a.Rows[i]
		open := row.Safety != nil && row.Safety.Verdict == Undecided
		if open && (row == a.Own() || c.provedByLemmas(row, safetyOf, &proved)) {
			list = append(list, row)
		}
	}
	return list
}

// sampled reports whether a row is undecided only because sampled runs support no pass.
func (r *Row) sampled() bool {
	stopped := func(o *Outcome) bool { return o.Verdict == Undecided && o.Runs == 0 }
	checked := r.Verdict == Undecided && r.Decisive() != nil
	return checked && !slices.ContainsFunc(r.Outcomes(), stopped)
}

// unbroken reports whether the faults of a row belong in the combination.
func (r *Row) unbroken() bool { return r.Verdict.Holds() || r.sampled() }
