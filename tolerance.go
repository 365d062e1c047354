package molly

import (
	"cmp"
	"context"

	"molly/internal/decide/tolerance"
	"molly/verify"
)

// The options and results of [Program.Tolerance].
type (
	// ToleranceOptions has the fields RowTime, the time after which a row is undecided (by default,
	// only its work is limited); Effort, a factor for the work of each row; and Progress, a callback.
	ToleranceOptions = tolerance.Options
	// Tolerance is a table with one row per assumption. Its method Row finds a row by name.
	Tolerance = tolerance.Result
	// ToleranceRow has the Verdict for one assumption, and the outcomes for Safety and Progress.
	ToleranceRow = tolerance.Row
	// ToleranceOutcome has a Verdict with its bounds (Spec) and, for a break, its Scenario.
	ToleranceOutcome = tolerance.Outcome
	// ToleranceVerdict is the answer for one assumption.
	ToleranceVerdict = tolerance.Verdict
)

// The verdicts of a tolerance table.
const (
	ToleranceProved        = tolerance.Proved
	ToleranceCertified     = tolerance.Certified
	ToleranceBreaks        = tolerance.Breaks
	ToleranceNotApplicable = tolerance.NotApplicable
	ToleranceUndecided     = tolerance.Undecided
)

// Tolerance adds one kind of fault at a time to the failure model in o, and decides for each whether
// the program stays safe and makes progress. It uses all cores.
//
// It fails like [Program.Choose] and [Question.Verify], or if the program has no invariant or no bounds
// can be chosen. If the context ends, it returns the table so far with the context's error.
func (p *Program) Tolerance(ctx context.Context, o Options, how ToleranceOptions) (*Tolerance, error) {
	q, err := p.Choose(ctx, o, tolerance.Choosing(how))
	if err == nil && q.Choice.NoBounds() != nil && !q.Choice.SkippedDeepening() {
		err = cmp.Or(context.Cause(ctx), q.Choice.NoBounds())
	}
	if err != nil {
		return nil, err
	}
	return q.Tolerance(ctx, how)
}

// Tolerance is [Program.Tolerance] for the failure model of q.
func (q *Question) Tolerance(ctx context.Context, how ToleranceOptions) (*Tolerance, error) {
	o := q.options()
	if q.Choice != nil && q.Choice.Settled {
		o.Spec.CrashUntil = 0 // the table leaves time to react itself, and its proofs cover later crashes
	}
	if q.Choice.SkippedDeepening() || (q.Choice != nil && q.Choice.Verdict.UnderItsBounds().Grade().Passes()) {
		pass := *q.Choice
		pass.Verdict = q.chosenVerdict()
		how = tolerance.After(pass, how)
	} else if q.Choice != nil && q.Choice.Verdict.Kind == verify.Counterexample {
		how = tolerance.AfterBreak(how)
	}
	return tolerance.Analyze(ctx, q.Source().Program, o, tolerance.Asked(q.open, how))
}
