package causes

import (
	"context"
	"slices"

	"molly/datalog"
	"molly/failure"
	"molly/internal/explain/facts"
	"molly/internal/explain/story"
	"molly/internal/explain/wording"
)

// waits checks that the lineage connects each wait to the violation, and to a fault, an input, an option
// that is not taken, a message that is underway, a cycle of waits, or state that no rule can change.
func (c *checker) waits(ctx context.Context) {
	for _, wait := range c.Story.Waits {
		text := wait.Node + " " + wording.Prose{Story: c.Story}.Actions([]*story.Step{wait})[0]
		reached := story.Links(c.Story.Roots(), func(s *story.Step) bool { return s == wait }) != nil
		if !reached || !slices.Contains(c.Story.Drawn(story.Essential), wait) {
			c.report("unconnected wait", "%s", text)
		}
		if leadsTo(wait, func(s *story.Step) bool { return s.Faults != nil }) {
			continue
		}
		if f, found := c.faultBehind(ctx, wait.Guard); found {
			c.report("wait without its fault", "%s, but not without %v", text, f)
		}
		// A chain in which each wait has a successor reaches a cycle or an earlier step.
		ends := len(wait.Refusal().Awaits) > 0 || wait.Guard.Option != nil || wait.Refusal().Underway != nil
		if rule := c.blockedWriter(wait.Guard); !ends && rule != nil {
			c.report("unfinished wait", "%s, which leaves out %s", text, c.Run.Program().FormatRule(rule))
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

// blockedWriter returns a rule of a live node that would derive the tuple that a guard lacks, or delete the
// one that it finds, if a single premise on stored state held. It returns nil if there is none.
func (c *checker) blockedWriter(g *facts.Guard) *datalog.Rule {
	if g.Kind == datalog.Comparison {
		return nil
	}
	h, last := c.Story.Index.History, c.Story.Violated.Time
	if _, outgrown := h.Outgrown(g.Tuple); outgrown && h.IsView(g.Tuple.Relation) {
		return nil // another binding would still win the minimum or maximum
	}
	rules := h.Derivers(g.Tuple.Relation)
	if g.Kind == datalog.Negative {
		rules = h.Deleters(g.Tuple.Relation)
	}
	var blocked *datalog.Rule
	for _, rule := range rules {
		start, unifies := h.ForHead(rule, at(g.Tuple, last+1), true)
		start.Time = last
		for _, b := range h.Attempts(start, 1) {
			head, _ := h.Source(b.Head())
			if !unifies || !h.IsHandler(rule) || !facts.Agree(head.Args, g.Tuple.Args) || !c.isRunning(h.Location(b), last+1) {
				continue
			}
			if b.Failed == nil {
				return nil // the wait ends after the run
			}
			l := rule.Body[b.Failed[0]]
			onState := l.Kind != datalog.Comparison && h.Stored[l.Atom.Relation] && l.Atom.Relation != g.Tuple.Relation
			if onState && h.Possible(b) {
				blocked = rule
			}
		}
	}
	return blocked
}
