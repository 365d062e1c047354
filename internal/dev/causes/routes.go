package causes

import (
	"context"
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/internal/explain/story"
)

// route repeats the run of another route to a goal, and checks its steps and labels there.
func (c *checker) route(ctx context.Context, r *story.Route) {
	run, err := c.Run.Evaluator.Run(ctx, c.Run.Spec, r.Run.Scenario)
	if err == nil {
		run, err = run.Restricted(ctx, func(m eval.Message) bool { return !r.Loses(m) })
	}
	if !c.reaches(run, err) {
		c.report("false route", "its run misses the goal")
		return
	}
	other := &checker{Explanation: &Explanation{Run: run, Story: r.Story}, restricted: true}
	other.steps(ctx)
	other.Story, other.derivations = c.Story, c.derivations // the labels refer to the goal of the figure
	other.labels(ctx, r.Steps)
	c.problems = append(c.problems, other.problems...)
}

// accounted checks that one of the routes has every kind of message by which a trial reaches the goal.
func (c *checker) accounted(ctx context.Context, trial *eval.Run) {
	goal := c.Story.Outcome.Goal[0]
	for goal.Time = max(goal.Time, 1); !holds(trial, goal); {
		goal.Time++
	}
	if slices.Contains(goal.Args, datalog.Value{}) {
		return // a named claim, which any tuple reaches
	}
	taken, err := story.Reach(ctx, trial, []datalog.Fact{goal})
	if err != nil {
		c.report("error", "%v", err)
		return
	}
	isLink := func(s *story.Step) bool { return s.Kind == story.Message && s.Node != s.To && !s.Lost() }
	covers := func(route *story.Story) bool {
		return !slices.ContainsFunc(taken.Steps, func(s *story.Step) bool {
			like := func(m *story.Step) bool { return isLink(m) && m.Tuple.Relation == s.Tuple.Relation }
			return isLink(s) && !slices.ContainsFunc(route.Steps, like)
		})
	}
	// The steps that connect a fault are on no route.
	if len(trial.Scenario) == 0 && !slices.ContainsFunc(c.derivations, covers) {
		c.report("unknown route", "a label relies on a route that is neither drawn nor counted")
	}
}
