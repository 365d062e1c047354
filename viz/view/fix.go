package view

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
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
	for _, g := range goals {
		same, err := sameGoal(s.Run.Run.Program(), g, fixed.Run.Run)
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
	before, err := s.tellLineage(ctx, e)
	if err != nil {
		return nil, err
	}
	after, err := fixed.tellLineage(ctx, e)
	if err != nil {
		return nil, err
	}
	options := s.figureOptions(e, o.Style, o.Height)
	return within.Context(ctx, func() *scene.Scene {
		if s.Difference {
			return e.finished(figure.LineagesBesideFix(before, after, options), lineageKind(after))
		}
		return e.finished(figure.LineageOfFix(before, after, options).Scene, lineageKind(after))
	})
}

// sameGoal translates a goal to the run of another program, which numbers its relations differently. A
// wait may end in another round there.
func sameGoal(p *datalog.Program, g provenance.Goal, other *eval.Run) (provenance.Goal, error) {
	relation := p.Relations[g.Relation]
	if relation.Purpose != datalog.EndedHelper {
		return provenance.ParseGoal(other.Program(), other.EOT(), p.FormatFact(g.Fact))
	}
	observes := func(r datalog.Relation) bool { return r.Purpose == relation.Purpose && r.For == relation.For }
	g.Relation = datalog.RelID(slices.IndexFunc(other.Program().Relations, observes))
	for g.Time = 1; g.Relation >= 0 && g.Time <= other.EOT(); g.Time++ {
		if len(g.Matches(other)) > 0 {
			return g, nil
		}
	}
	return g, fmt.Errorf("the same wait of %s does not end in its run", relation.For)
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
