package causes

import (
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/explain/story"
	"molly/internal/explain/wording"
	"molly/internal/facts"
)

// reasons checks that each premise that a step blames is one for which its rule fails.
func (c *checker) reasons() {
	for _, s := range c.Story.All() {
		if s.Guard == nil {
			continue
		}
		text := wording.Prose{Story: c.Story}.Actions([]*story.Step{s})[0]
		for _, g := range append([]*facts.Guard{s.Guard}, s.Refusal().Others...) {
			if g.Option != nil {
				if strings.Contains(text, " enabled ") == c.exceedsLimit(g) {
					c.report("false option", "%s at time %d %s", s.Node, s.Time, text)
				}
			} else if !c.fails(g) || c.onlyFilters(g, s) {
				c.report("false reason", "%s at time %d %s", s.Node, s.Time, text)
			}
		}
	}
}

func (c *checker) fails(g *facts.Guard) bool {
	if g.Kind == datalog.Comparison {
		return !g.Op.Holds(datalog.CompareTuples(g.Values[0], g.Values[1]))
	}
	return c.holds(g.Tuple) == (g.Kind == datalog.Negative)
}

// onlyFilters reports whether a guard only keeps one binding out of an aggregate that the step reads.
// If the aggregate has a value, the step fails because of that value, and the guard may even help.
func (c *checker) onlyFilters(g *facts.Guard, s *story.Step) bool {
	rule := g.Attempt.Rule
	head, _ := c.Story.Index.Source(g.Attempt.Group())
	isRead := rule.Timing == datalog.Deductive && (head.Args == nil || head.Relation != s.Tuple.Relation)
	return rule.Aggregates() && isRead && c.holds(g.Attempt.Group())
}

// exceedsLimit reports whether the failure model rejects the option of a guard after the earlier inputs.
func (c *checker) exceedsLimit(g *facts.Guard) bool {
	option, time := g.Attempt.Atom(g.Literal), g.Option.Last
	var taken failure.Scenario
	for _, f := range c.Run.Scenario.Of(failure.Input) {
		in, _ := c.Run.Program().InputOf(f)
		if f.Time < time && in.Relation == option.Relation && slices.Equal(in.Args, option.Args) {
			taken = append(taken, f)
		}
	}
	if taken == nil {
		return false
	}
	return append(taken, taken[0]).Admissible(c.Run.Spec, c.Run.Nodes()) != nil
}
