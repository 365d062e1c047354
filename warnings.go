package molly

import (
	"context"
	"slices"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/decide/doubt"
	"molly/verify"
)

// Warnings returns the program's warnings plus those that depend on the failure model, such as
// times beyond EOT and state that a restart loses.
func (q *Question) Warnings() dedalus.Diagnostics {
	bounds := doubt.Bounds{Spec: q.Spec, Nodes: q.Nodes, Open: q.open, Matter: q.boundsMatter()}
	list := doubt.Static(context.Background(), q.Program.Program, bounds)
	if q.singleRun { // it needs no faults but its own
		return slices.DeleteFunc(list, func(d dedalus.Diagnostic) bool { return d.Code == "inadmissible" })
	}
	return list
}

// check adds the doubts and the further warnings to a verdict.
func (q *Question) check(ctx context.Context, v *Verdict, o Search) {
	runs := q.allRuns()
	runs.Strategy, runs.Effort = o.Strategy, q.effort
	doubt.Check(ctx, q.Source().Program, runs, q.Choice, v)
}

// ScenarioWarnings returns the warnings that put a counterexample in doubt, because its run shows a
// mistake in the model. [Question.Verify] adds them for its first finding.
func (q *Question) ScenarioWarnings(ctx context.Context, sc Scenario) (list []verify.Warning) {
	// The counterexample stands without the warnings, so errors do not matter.
	if slices.ContainsFunc(q.Datalog().Relations, func(r datalog.Relation) bool { return r.Key != nil }) {
		if run, err := q.RunAtEOT(ctx, sc); err == nil {
			list = verify.KeyConflictsIn(ctx, run)
		}
	}
	if p := q.Datalog(); p.Parts != nil && p.Queues != nil {
		if run, err := q.Run(ctx, sc); err == nil {
			list = append(list, verify.SharedParts(run.Run)...)
		}
	}
	if q.Spec.Pauses > 0 && q.Datalog().Linearizables != nil {
		if run, err := q.Run(ctx, sc); err == nil {
			list = append(list, verify.LateCalls(run.Run)...)
		}
	}
	return list
}
