package view

import (
	"context"
	"errors"
	"fmt"

	"molly/internal/base/within"
	"molly/provenance"
	"molly/viz/internal/figure"
	"molly/viz/lineage"
	"molly/viz/scene"
)

const compareRuns = "compare the two runs, or the lineages of a tuple that both programs reach"

// lineageOfFix draws some goals in the fixed run, and marks what the fix adds. With Difference, the lineage
// without the fix is beside it. Without goals, that is the violation, and the goal is the tuple that
// it lacks.
func (s Subject) lineageOfFix(
	ctx context.Context, e *editor, goals []provenance.Goal, o lineage.Options,
) (*scene.Scene, error) {
	fixed := s
	fixed.Run, fixed.Fixed, fixed.known, fixed.Show = s.Fixed, nil, nil, nil
	fixed.Conclusion = s.FixConclusion
	s.goals = goals
	if len(goals) == 0 {
		missing, err := s.missingTuple()
		if err != nil {
			return nil, err
		}
		missing.Time, s.goals = fixed.Run.Run.EOT(), nil
		goals = []provenance.Goal{missing}
	}
	for _, g := range goals { // the programs number their relations differently
		text := s.Run.Run.Program().FormatFact(g.Fact)
		same, err := provenance.ParseGoal(fixed.Run.Run.Program(), fixed.Run.Run.EOT(), text)
		if err != nil {
			return nil, fmt.Errorf("the fix lacks the goal: %w", err)
		}
		fixed.goals = append(fixed.goals, same)
	}
	if s.goals == nil && reached(fixed.Run.Run, fixed.goals) == nil {
		return nil, errors.New("the fix avoids the violation without reaching the missing tuple, " +
			"so that has no lineage; " + compareRuns)
	}
	s.Fixed = nil // a mark means only that the fix adds a message, so there is no deciding step
	before, err := s.tell(ctx, e)
	if err != nil {
		return nil, err
	}
	after, err := fixed.tell(ctx, e)
	if err != nil {
		return nil, err
	}
	options := s.figureOptions(e, o.Style, o.Height)
	return within.Context(ctx, func() *scene.Scene {
		if s.Difference {
			return figure.LineagesBesideFix(before, after, options)
		}
		return figure.LineageOfFix(before, after, options).Scene
	})
}

// missingTuple returns the required tuple whose absence is the violation of the run.
func (s Subject) missingTuple() (provenance.Goal, error) {
	violated := violatedGoals(s.Run)
	if len(violated) == 0 {
		return provenance.Goal{}, ErrNothingViolated
	}
	if len(violated[0].Matches(s.Run.Run)) > 0 {
		return provenance.Goal{}, errors.New("the violation is a tuple that holds, " +
			"so it has no lineage after the fix; " + compareRuns)
	}
	return violated[0], nil
}
