// Package cause presents the story of a violation as text, and lists its steps with their rules and
// premises for --verbose and JSON.
package cause

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/base/meter"
	"molly/internal/explain/story"
	"molly/internal/facts"
	"molly/provenance"
)

// Cause explains a violation by the steps of its run.
type Cause struct {
	Story   *story.Story
	Program *datalog.Program
	// Conflict lists the tuples, present or absent, that together violate the invariant. Unlike the
	// story's list, it includes crashes and is never empty.
	Conflict []story.Claim
	// Rows are all steps up to the violation, sorted by time, then node, then causal order.
	Rows []*Row
	// Batches lists the rounds in which a FIFO link delivers messages sent at different times.
	Batches []Batch
}

// Find explains a violation. It takes the arguments of [story.Tell], and needs no symbolic evaluation.
// The error is the context's.
func Find(ctx context.Context, run *eval.Run, violated datalog.Fact, rerunWork meter.Work) (*Cause, error) {
	told, err := story.Tell(ctx, run, violated, rerunWork)
	if err != nil {
		return nil, err
	}
	c := &Cause{Story: told, Program: run.Program(), Conflict: slices.Clone(told.Conflict), Batches: batches(run)}
	for _, crash := range told.Crashes {
		c.Conflict = append(c.Conflict, story.Claim{Fact: crash, Holds: true})
	}
	if len(c.Conflict) == 0 { // only a count falls short
		c.Conflict = []story.Claim{told.Violated}
	}
	c.Rows = listRows(c) // now, because a story finds no more premises after its context ends
	return c, nil
}

// Explains reports whether c, which may be nil, can replace the result of [Find]. It cannot once its
// context has ended, because its story then finds no more premises.
func (c *Cause) Explains(run *eval.Run, violated datalog.Fact) bool {
	if c == nil || c.Story.Context().Err() != nil {
		return false
	}
	own := c.Story.Run
	return own.Evaluator == run.Evaluator && own.Spec == run.Spec && slices.Equal(own.Scenario, run.Scenario) &&
		c.Story.Violated.Equal(violated)
}

// Explanation is the graph that explains some goals. If they are violations, it also has the cause of the first.
type Explanation struct {
	*provenance.Graph
	Cause *Cause // may be nil
}

// Explain combines [provenance.Violations] and [Find].
func Explain(
	ctx context.Context, run *eval.Run, space *eval.Space, violated []provenance.Goal, rerunWork meter.Work,
) (*Explanation, error) {
	graph, err := provenance.Violations(ctx, run, space, violated...)
	if err != nil || len(violated) == 0 {
		return WithoutCause(graph, err)
	}
	c, err := Find(ctx, run, violated[0].Fact, rerunWork)
	if err != nil {
		return nil, err
	}
	return &Explanation{graph, c}, nil
}

// WithoutCause converts the results of [provenance.Explain].
func WithoutCause(graph *provenance.Graph, err error) (*Explanation, error) {
	if err != nil {
		return nil, err
	}
	return &Explanation{Graph: graph}, nil
}

// Affected returns a test for the goals on the causal chain of a fault, for [provenance.Graph.Brief].
// It returns nil for a nil cause.
func (c *Cause) Affected() func(goal *provenance.Node) bool {
	if c == nil {
		return nil
	}
	var effects []story.Claim
	for _, r := range c.Rows {
		effects = append(effects, c.Effects(r)...)
	}
	return func(goal *provenance.Node) bool {
		return slices.ContainsFunc(effects, func(e story.Claim) bool {
			return e.Holds == (goal.Kind == provenance.Holds) && facts.Covers(goal.Fact, e.Fact)
		})
	}
}

// Rules returns the rules that fire, fail or persist a tuple, most important first.
func (c *Cause) Rules() (rules []*datalog.Rule) {
	byRank := func(a, b *Row) int { return a.Rank - b.Rank }
	for _, r := range slices.SortedStableFunc(slices.Values(c.Rows), byRank) {
		for _, rule := range []*datalog.Rule{r.Rule, r.KeptBy} {
			if rule != nil && rule.ID < len(c.Program.Rules) && !slices.Contains(rules, c.Program.Rule(rule.ID)) {
				rules = append(rules, c.Program.Rule(rule.ID))
			}
		}
	}
	return rules
}

// Change is a state change to mark on a node's lifeline. By default the node gains the tuple.
type Change struct {
	Node        string
	Time        int
	Tuple       datalog.Fact
	Lost        bool // the tuple is erased or expires
	Missing     bool // the tuple, which may be a pattern, is required but absent
	Conflicting bool // the tuple is part of Cause.Conflict
}

// Changes lists the state changes that lead to the violation, most important first. A nil cause
// has none.
func (c *Cause) Changes() []Change {
	if c == nil {
		return nil
	}
	var conflicting, others []Change
	steps := c.Story.Shown(c.Story.MaxLevel())
	slices.SortStableFunc(steps, func(a, b *story.Step) int { return a.Level - b.Level })
	for _, step := range steps {
		change := Change{
			Node: locationOf(step.Tuple), Time: step.Tuple.Time, Tuple: step.Tuple,
			Lost: step.Kind == story.Loss, Conflicting: step.Conflict,
		}
		if step.IsChange() && step.Conflict {
			conflicting = append(conflicting, change)
		} else if step.IsChange() && !c.Story.Look(step).Aside {
			others = append(others, change)
		}
	}
	for _, claim := range c.Conflict {
		marked := func(m Change) bool { return m.Lost != claim.Holds && facts.Covers(claim.Fact, m.Tuple) }
		node := locationOf(claim.Fact)
		if node != "" && !c.Program.BuiltIn(claim.Relation) && !slices.ContainsFunc(conflicting, marked) {
			change := Change{Node: node, Time: claim.Time, Tuple: claim.Fact, Missing: !claim.Holds, Conflicting: true}
			conflicting = append(conflicting, change)
		}
	}
	return append(conflicting, others...)
}

// locationOf returns the first column of a tuple if it is a string.
func locationOf(f datalog.Fact) string {
	if len(f.Args) == 0 || f.Args[0].Type() != datalog.Text {
		return ""
	}
	return f.Args[0].Text()
}

// Batch is two messages that were sent in order on a FIFO link and arrive in the same round,
// so the receiver cannot observe their order.
type Batch struct {
	From, To      string
	Arrives       int
	First, Second datalog.Fact // the two messages, each with its send time
}

// batches finds one pair of messages for each link and round in which FIFO order is invisible.
func batches(run *eval.Run) (list []Batch) {
	if !run.Spec.FIFO {
		return nil
	}
	type slot struct {
		from, to datalog.Value
		arrives  int
	}
	earlier, reported := map[slot][]datalog.Fact{}, map[slot]bool{}
	for _, m := range run.Messages() {
		if m.Envelope != nil {
			continue // a queue keeps the order
		}
		second := datalog.Fact{Relation: m.Relation, Args: m.Args, Time: m.Sent}
		for _, arrives := range m.Arrivals {
			at := slot{m.From, m.To, arrives}
			for _, first := range earlier[at] {
				if !reported[at] && first.Time < second.Time && !facts.Covers(first, second) {
					reported[at] = true
					list = append(list, Batch{m.From.Text(), m.To.Text(), arrives, first, second})
				}
			}
			earlier[at] = append(earlier[at], second)
		}
	}
	return list
}
