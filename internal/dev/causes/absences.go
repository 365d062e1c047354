package causes

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/explain/story"
	"molly/internal/explain/waiver"
	"molly/internal/explain/wording"
)

// absences checks each guard that is said to withhold a tuple: the cause and the lineage have it, and a run
// that skips only this guard has the tuple and lacks the violation.
func (c *checker) absences(ctx context.Context) {
	for _, s := range c.Story.All() {
		w := s.Refusal().Withholds
		if w == nil {
			continue
		}
		text := s.Node + " " + wording.Prose{Story: c.Story}.Actions([]*story.Step{s})[0]
		inCause := slices.ContainsFunc(c.Story.Slice, func(m *story.Moment) bool { return slices.Contains(m.Steps, s) })
		reached := story.Links(c.Story.Roots(), func(other *story.Step) bool { return other == s }) != nil
		if !inCause || !reached || !slices.Contains(c.Story.Drawn(story.Essential), s) {
			c.report("unconnected block", "%s", text)
		}
		atStep := w.Lift.Time == s.Time && slices.Equal(w.Lift.Nodes, []string{s.Node})
		if !atStep || !w.Lift.Premise.Is(w.Guard.Attempt.Rule.Body[w.Guard.Literal]) {
			c.report("untested block", "%s", text)
		}
		run, violated := c.lifted(ctx, c.Run.Spec, w.Lift), c.Story.Violated
		if run != nil && (c.holds(w.Absent) || !holds(run, w.Absent) || holds(run, violated.Fact) == violated.Holds) {
			c.report("false block", "%s, but skipping that does not help", text)
		}
	}
}

// lifted repeats the scenario from round 1 with some lifts. It reports an error and returns nil.
func (c *checker) lifted(ctx context.Context, spec failure.Spec, lifts ...waiver.Lift) *eval.Run {
	p, inputs := waiver.Apply(c.Run.Program(), lifts)
	spec.Inputs = nil
	ev, err := eval.New(p, c.Run.Nodes(), eval.Options{})
	var run *eval.Run
	if err == nil {
		run, err = ev.Run(ctx, spec, failure.NewScenario(append(slices.Concat(inputs...), c.Run.Scenario...)...))
	}
	if err != nil && ctx.Err() == nil {
		c.report("error", "%v", err)
	}
	return run
}

// deadlinesShown checks that an outline has the write of each deadline without which a view of the conflict
// would have ended. It finds them in the view's own rule.
func (c outlineChecker) deadlinesShown() {
	x := c.Story.Index
	for _, claim := range c.Story.Conflict {
		if !claim.Holds || !x.IsView(claim.Relation) {
			continue
		}
		b := x.Derive(x.Find(claim.Fact)[0]).Winners[0]
		for i, l := range b.Rule.Body {
			if l.Kind != datalog.Comparison || (l.Op != datalog.Less && l.Op != datalog.LessEqual) {
				continue
			}
			if g := x.Guard(b, i); g != nil && len(g.Variables) == 2 && c.isClock(g.Variables[0].Source) {
				c.deadlineShown(g.Variables[1].Source)
			}
		}
	}
}

func (c outlineChecker) isClock(f datalog.Fact) bool {
	p := c.Run.Program()
	return f.Args != nil && (f.Relation == p.Now || p.Relations[f.Relation].Name == p.LocalTime)
}

func (c outlineChecker) deadlineShown(deadline datalog.Fact) {
	if deadline.Args == nil || !c.Story.IsStored(deadline.Relation) {
		return
	}
	for c.holds(at(deadline, deadline.Time-1)) {
		deadline.Time--
	}
	writes := func(s *story.Step) bool { return s.Kind == story.Gain && s.Tuple.Equal(deadline) }
	if deadline.Time > 1 && !slices.ContainsFunc(c.summary.Steps(), writes) {
		c.report("missing deadline", "the outline lacks the write of %s", c.text(deadline))
	}
}
