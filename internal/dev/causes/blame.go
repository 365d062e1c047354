package causes

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/explain/story"
	"molly/internal/explain/waiver"
	"molly/internal/facts"
)

// A rerun can end a wait in a way that has nothing to do with the reason why the run is stuck.

// inventions checks that a waived comparison does not fill a count with a number that the run without faults
// never needs. It looks only at the counts that the goal reads through views.
func (c *checker) inventions(ctx context.Context, wait *story.Step, text string) {
	lift := wait.Refusal().Wait.Lift
	isWaived := func(l datalog.Literal) bool { return l.Kind == datalog.Comparison && lift.Premise.Is(l) }
	if lift.Nodes == nil || !slices.ContainsFunc(wait.Guard.Attempt.Rule.Body, isWaived) {
		return
	}
	lifted := c.longerRun(ctx, lift)
	if lifted == nil {
		return
	}
	inputs := slices.DeleteFunc(slices.Clone(c.Run.Scenario), func(f failure.Fault) bool { return f.Kind != failure.Input })
	faultless, err := lifted.Evaluator.Run(ctx, lifted.Spec, inputs)
	if err != nil || !c.reachesGoal(faultless, faultless.EOT()) {
		return
	}
	for _, counted := range c.countedColumns() {
		usual := counted.numbersAtEnd(faultless)
		for _, n := range counted.numbersAtEnd(lifted) {
			if usual != nil && !slices.Contains(usual, n) {
				c.report("invented tuple", "%s, and the rerun counts %v", text, n)
			}
		}
	}
}

type column struct {
	relation datalog.RelID
	index    int
}

// countedColumns returns the columns of the premises whose values the goal counts.
func (c *checker) countedColumns() (list []column) {
	p := c.Run.Program()
	views := p.Cone([]datalog.RelID{c.Story.Violated.Relation}, func(r *datalog.Rule, _ *datalog.Literal) bool {
		return r.Timing == datalog.Deductive && !c.Story.Index.Stored[r.Head.Relation]
	})
	for _, rule := range p.Rules {
		for _, head := range rule.Head.Args {
			if head.Aggregate != datalog.Count || !views[rule.Head.Relation] {
				continue
			}
			head.Term.Variables(func(v datalog.VarID) {
				for _, l := range rule.Body {
					i := slices.IndexFunc(l.Atom.Args, func(term datalog.Term) bool { return facts.IsVar(term, v) })
					if l.Kind == datalog.Positive && i >= 0 {
						list = append(list, column{l.Atom.Relation, i})
					}
				}
			})
		}
	}
	return list
}

func (c column) numbersAtEnd(run *eval.Run) (numbers []datalog.Value) {
	for _, f := range run.At(c.relation, run.EOT()) {
		if v := run.Fact(f).Args[c.index]; v.Type() == datalog.Integer {
			numbers = append(numbers, v)
		}
	}
	return numbers
}

// blame checks that a wait does not ask for an input again, if a later, independent message is lost and would
// have ended the wait.
func (c *checker) blame(ctx context.Context, wait *story.Step, text string) {
	x, g, delivered := c.Story.Index, wait.Guard, wait.Refusal().Wait.Message
	if delivered.Args == nil || !g.IsMissing() || !x.IsFleeting(g.Tuple) {
		return
	}
	var later []*story.Step // the losses since the message was last sent
	for _, m := range slices.SortedStableFunc(slices.Values(x.Messages), func(a, b *story.Step) int { return a.Time - b.Time }) {
		if facts.Covers(delivered, m.Tuple) {
			later = nil
		} else if m.Message().Delivery.Lost && !x.CrashedBefore(m.Node, m.Time+1) {
			later = append(later, m)
		}
	}
	follows := func(m *story.Step) bool {
		return x.Program.Cone([]datalog.RelID{m.Tuple.Relation}, nil)[delivered.Relation]
	}
	if slices.ContainsFunc(later, follows) {
		return
	}
	for _, m := range later {
		lift := waiver.Lift{Time: c.Story.Stuck.Start, Supplies: []datalog.Fact{m.Tuple}}
		if run := c.longerRun(ctx, lift); run != nil && c.reachesGoal(run, run.EOT()) {
			c.report("wait for a past input", "%s, but %s is lost later", text, x.Program.FormatFact(m.Tuple))
		}
	}
}
