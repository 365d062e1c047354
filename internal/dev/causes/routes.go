package causes

import (
	"context"
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/explain/story"
	"molly/internal/explain/support"
)

// route repeats the run of another route to a goal, and checks its steps and labels there.
func (c *checker) route(ctx context.Context, r *story.Route) {
	run, err := r.Run.Evaluator.Run(ctx, r.Run.Spec, r.Run.Scenario)
	if err == nil {
		run, err = run.Restricted(ctx, func(m eval.Message) bool { return !r.Loses(m) })
	}
	if !c.reaches(run, err) {
		c.report("false route", "its run misses the goal")
		return
	}
	other := &checker{Explanation: &Explanation{Run: run, Story: r.Story}, restricted: true, routeLoses: r.Loses}
	other.steps(ctx)
	other.Story, other.derivations = c.Story, c.derivations // the labels refer to the goal of the figure
	other.labels(ctx, r.Steps)
	c.problems = append(c.problems, other.problems...)
}

// purposes checks when the goal needs each route, and each group of messages that its run can do without.
func (c *checker) purposes(ctx context.Context, faults []failure.Fault) {
	for _, r := range c.Story.Outcome.Routes {
		c.need(ctx, r.Need, r.Own, faults)
	}
	for _, s := range c.Story.Steps {
		if r := s.Message().Redundancy; r != nil && r.Group[0] == s {
			c.need(ctx, r.Need, func(m eval.Message) bool { return c.repeats(m, r.Group) }, faults)
		}
	}
}

// need repeats the run with the faults that a label names, with and without its messages. If it calls the
// messages redundant, none of some faults may make them necessary.
func (c *checker) need(
	ctx context.Context, need support.Need, messages func(eval.Message) bool, faults []failure.Fault,
) {
	needs := func(base *eval.Run, more ...failure.Fault) bool {
		sc := failure.NewScenario(slices.Concat(base.Scenario, more)...)
		if sc.Admissible(base.Spec, base.Nodes()) != nil {
			return false
		}
		run, err := base.Evaluator.Run(ctx, base.Spec, sc)
		others := func(m eval.Message) bool { return !messages(m) }
		return c.reaches(run, err) && !c.reaches(run.Restricted(ctx, others))
	}
	if need.Faults != nil {
		named := slices.Equal(c.Story.FurtherFaults(need.Run), need.Faults)
		if !named || !needs(need.Run) {
			c.report("false purpose", "the goal does not need the messages after %v", need.Faults)
		}
	}
	if bound := c.Run.Spec.MaxFaults; !need.Never || (bound > 0 && c.Run.Scenario.Size() == bound) {
		return // at the bound, a further fault is only admissible if it replaces one
	}
	for _, f := range slices.Concat(faults, c.crashes()) {
		if f.Kind != failure.Input && needs(c.Run, f) {
			c.report("falsely redundant", "the goal needs the messages after %v", f)
		}
	}
}

// crashes lists the first and the last crash of each node.
func (c *checker) crashes() (list []failure.Fault) {
	for _, node := range c.Run.Nodes() {
		list = append(list, failure.CrashAt(node, 1), failure.CrashAt(node, c.Run.Spec.LastCrash()))
	}
	return list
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
