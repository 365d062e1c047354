package causes

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/explain/story"
	"molly/internal/explain/wording"
	"molly/internal/facts"
)

// waits checks that each wait leads to the violation and to the fault behind it, and that the lineage has
// only the confirmed ones.
func (c *checker) waits(ctx context.Context) {
	for _, wait := range c.Story.Waits {
		text := wait.Node + " " + wording.Prose{Story: c.Story}.Actions([]*story.Step{wait})[0]
		reached := story.Links(c.Story.Roots(), func(s *story.Step) bool { return s == wait }) != nil
		if !reached || slices.Contains(c.Story.Drawn(story.Essential), wait) != wait.Refusal().Wait.Test.Confirms() {
			c.report("unconnected wait", "%s", text)
		}
		if leadsTo(wait, func(s *story.Step) bool { return s.Faults != nil }) {
			continue
		}
		if f, found := c.faultBehind(ctx, wait.Guard); found {
			c.report("wait without its fault", "%s, but not without %v", text, f)
		}
	}
}

// leadsTo reports whether any direct or indirect cause of a step passes a test.
func leadsTo(s *story.Step, test func(*story.Step) bool) bool {
	return story.Links(s.Causes, test) != nil
}

// faultBehind returns a fault that the violation needs, and without which the state of a guard differs.
func (c *checker) faultBehind(ctx context.Context, g *facts.Guard) (failure.Fault, bool) {
	tuples := []datalog.Fact{g.Tuple}
	if g.Kind == datalog.Comparison {
		tuples = nil
		for _, f := range g.Operands {
			tuples = append(tuples, c.Run.Fact(f))
		}
	}
	for i, f := range c.Run.Scenario {
		if f.Kind == failure.Input || g.Option != nil || c.Story.Redundant != nil {
			continue // faults that mask each other have no effect of their own
		}
		other, err := c.Run.Evaluator.Run(ctx, c.Run.Spec, slices.Delete(slices.Clone(c.Run.Scenario), i, i+1))
		differs := func(tuple datalog.Fact) bool { return holds(other, tuple) != holds(c.Run, tuple) }
		if err == nil && slices.ContainsFunc(tuples, differs) {
			return f, true
		}
	}
	return failure.Fault{}, false
}
