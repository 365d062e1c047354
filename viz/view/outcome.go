package view

import (
	"context"

	"molly/eval"
	"molly/internal/base/meter"
	"molly/internal/explain/cause"
	"molly/internal/explain/focus"
	"molly/provenance"
	"molly/verify"
)

// Space returns the symbolic evaluation of all executions, or nil if it is too large. An example is
// [verify.World.Space]. It is called only when an explanation is needed.
type Space func(context.Context) (*eval.Space, error)

// NoSpace is the Space of a diagram that needs only the concrete run.
func NoSpace(context.Context) (*eval.Space, error) { return nil, nil }

// Outcome explains a run's violations or, if it has none, its tuples of post at EOT. The result is
// nil if there are neither. rerunWork is as in [Subject].
func Outcome(ctx context.Context, judged *verify.Judged, space Space, rerunWork meter.Work) (*cause.Explanation, error) {
	return OutcomeWith(ctx, judged, space, rerunWork, nil)
}

// OutcomeWith is [Outcome], but uses a known cause if that explains the same violation. known may be nil.
func OutcomeWith(
	ctx context.Context, judged *verify.Judged, space Space, rerunWork meter.Work, known *cause.Cause,
) (*cause.Explanation, error) {
	goals := violatedGoals(judged)
	if len(goals) == 0 {
		return explain(ctx, provenance.Explain, judged.Run, space, achieved(judged.Run))
	}
	all, err := space(ctx)
	if err != nil {
		return nil, err
	}
	if !known.Explains(judged.Run, goals[0].Fact) {
		return cause.Explain(ctx, judged.Run, all, goals, rerunWork)
	}
	graph, err := provenance.Violations(ctx, judged.Run, all, goals...)
	if err != nil {
		return nil, err
	}
	return &cause.Explanation{Graph: graph, Cause: known}, nil
}

// Before explains, in the failure-free run, the tuples that another run violates or, if it violates
// none, the tuples of post.
func Before(ctx context.Context, free, judged *verify.Judged, space Space) (*cause.Explanation, error) {
	goals := verify.Goals(judged.Violated)
	if len(goals) == 0 {
		goals = achieved(free.Run)
	}
	return explain(ctx, provenance.Explain, free.Run, space, goals)
}

// violatedGoals returns the goals of a run's violations, beginning with the one to explain.
func violatedGoals(judged *verify.Judged) []provenance.Goal {
	return focus.Goals(judged.Run.Program(), judged.Violated)
}

// explainer is [provenance.Explain] or [provenance.Violations].
type explainer func(context.Context, *eval.Run, *eval.Space, ...provenance.Goal) (*provenance.Graph, error)

func explain(ctx context.Context, how explainer, run *eval.Run, space Space, goals []provenance.Goal) (*cause.Explanation, error) {
	if len(goals) == 0 {
		return nil, nil
	}
	all, err := space(ctx)
	if err != nil {
		return nil, err
	}
	return cause.WithoutCause(how(ctx, run, all, goals...))
}

// achieved lists the tuples of post at EOT.
func achieved(run *eval.Run) []provenance.Goal {
	p := run.Program()
	if !p.HasInvariant() {
		return nil
	}
	var goals []provenance.Goal
	for _, h := range run.Outcomes(p.Post) {
		goals = append(goals, provenance.Goal{Relation: p.Post, Args: h.Tuple, Time: run.EOT()})
	}
	return goals
}
