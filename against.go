package molly

import (
	"context"

	"molly/export/text"
	"molly/internal/story"
	"molly/viz/view"
)

// Against is the result of replaying a counterexample on a fixed spec.
type Against = text.Against

// Against replays a violating scenario on a fixed program, under q's failure model and nodes, and
// finds the deciding step. It fails like Run, or with view.ErrNothingViolated.
func (q *Question) Against(ctx context.Context, sc Scenario, fix *Program) (*Against, error) {
	result, _, err := q.against(ctx, sc, fix)
	return result, err
}

// against also returns the run of the fixed program, if that has a deciding step.
func (q *Question) against(ctx context.Context, sc Scenario, fix *Program) (*Against, *Execution, error) {
	x, err := q.Run(ctx, sc)
	if err != nil {
		return nil, nil, err
	}
	if len(x.Violated) == 0 {
		return nil, nil, view.ErrNothingViolated
	}
	result := &Against{Spec: fix.Name()}
	fixed, err := q.replayOn(ctx, sc, fix)
	if cause := context.Cause(ctx); cause != nil {
		return nil, nil, cause
	} else if err != nil {
		result.Inapplicable = err.Error()
		return result, nil, nil
	}
	if len(fixed.Violated) > 0 {
		result.Violated = fixed.Violated[0].Describe(fixed.Run.Program())
		return result, nil, nil
	}
	told, err := story.Tell(ctx, x.Run, x.Violated[0].Goal().Fact)
	if err != nil {
		return nil, nil, err
	}
	d := told.Decide(ctx, fixed.Run)
	if d == nil {
		return result, nil, context.Cause(ctx)
	}
	result.Node, result.Time = d.Node, d.Time
	buggy, repaired := story.Prose{Story: told}, story.Prose{Story: d.Fixed}
	result.On, result.Bug, result.Fix = buggy.Events(d.Triggers), buggy.Actions(d.Taken()), repaired.Actions(d.Instead())
	return result, fixed, context.Cause(ctx)
}

// replayOn runs a scenario of q on another program.
func (q *Question) replayOn(ctx context.Context, sc Scenario, p *Program) (*Execution, error) {
	other, err := p.unboundQuestion(Options{
		EOT: &q.Spec.EOT, EFF: &q.Spec.EFF, Crashes: &q.Spec.Crashes, Nodes: q.Nodes,
		Outcomes: q.Outcomes, MaxFacts: q.MaxFacts,
	})
	if err != nil {
		return nil, err
	}
	if other, err = other.UnderForRun(ctx, q.Spec, sc...); err != nil {
		return nil, err
	}
	other, faults, err := other.Allowing(sc)
	if err != nil {
		return nil, err
	}
	if sc, err = other.Scenario(faults...); err != nil {
		return nil, err
	}
	return other.Run(ctx, sc)
}
