package causes

import (
	"context"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/explain/story"
	"molly/internal/explain/wording"
)

// CheckDecision returns the problems of a story after [story.Story.Against]. Each step of the decision must be in
// its own run at the stated node and round, and not in the other. Its triggers must be in both.
func CheckDecision(ctx context.Context, told *story.Story) []Problem {
	d := told.Decision
	bug, fix := checkerOf(told), checkerOf(d.Fixed)
	bug.decidingSteps(ctx, d, d.Taken(), fix.Run)
	fix.decidingSteps(ctx, d, d.Instead(), bug.Run)
	if d.Taken() == nil && d.Instead() == nil {
		bug.report("empty decision", "%s does nothing at time %d in either run", d.Node, d.Time)
	}
	for _, s := range d.Triggers {
		arrives := s.Time
		if s.Kind == story.Message {
			arrives = s.Message().Arrives
		}
		isCurrent := arrives == d.Time || bug.Run.Program().QueueOf(s.Tuple.Relation) != nil
		if !isCurrent || !Takes(fix.Run, told, s) {
			bug.report("false trigger", "%s", bug.line(s))
		}
	}
	return slices.Concat(bug.problems, fix.problems)
}

func checkerOf(s *story.Story) *checker {
	return &checker{Explanation: &Explanation{Run: s.Run, Story: s}}
}

func (c *checker) line(s *story.Step) string {
	text := wording.Labeler{Story: c.Story}.Line([]*story.Step{s})
	return fmt.Sprintf("%s at time %d: %s", s.Node, s.Time, text)
}

// decidingSteps checks one side of a decision.
func (c *checker) decidingSteps(ctx context.Context, d *story.Decision, steps []*story.Step, other *eval.Run) {
	for _, s := range steps {
		isView := s.Kind == story.Gain && c.Story.Index.IsView(s.Tuple.Relation)
		isDerivedAgain := isView && c.holds(s.Tuple)
		if problem := c.step(ctx, s); problem != "" && !isDerivedAgain {
			c.report("false deciding step", "%s: %s", c.line(s), problem)
		}
		if s.Node != d.Node || s.Time != d.Time {
			c.report("misplaced deciding step", "%s, but %s decides at time %d", c.line(s), d.Node, d.Time)
		}
		if (s.Kind == story.Message || s.IsChange()) && Takes(other, c.Story, s) {
			c.report("false difference", "both runs have %s", c.line(s))
		}
	}
}

// Takes reports whether a run, which can be of another program, has a message, change or input of a story too.
func Takes(run *eval.Run, told *story.Story, s *story.Step) bool {
	name := told.Run.Program().SourceName(s.Tuple.Relation)
	relation, exists := run.Program().Lookup(name)
	if !exists {
		return false
	}
	same := *s
	same.Tuple.Relation = relation
	c := &checker{Explanation: &Explanation{Run: run}}
	now, before := c.holds(same.Tuple), c.holds(at(same.Tuple, s.Tuple.Time-1))
	switch {
	case s.Kind == story.Message:
		return slices.ContainsFunc(run.Messages(), func(m eval.Message) bool { return c.is(m, &same, s.Time) })
	case s.Kind == story.Loss:
		return before && !now
	case s.Kind == story.Gain && !told.Index.IsView(s.Tuple.Relation):
		return now && !before
	}
	return now
}

// CheckPanels returns the messages and changes that both runs of a decision have, but only one chart shows. A
// reader would take them for differences. The story must be aligned.
func CheckPanels(told *story.Story) []Problem {
	var problems []Problem
	panels := [2]*story.Story{told, told.Decision.Fixed}
	for side, own := range panels {
		c, other := checkerOf(own), panels[1-side]
		folded := slices.DeleteFunc(other.All(), func(s *story.Step) bool { return other.Look(s).Into == nil })
		shown := slices.Concat(other.Charted(nil), folded)
		for _, s := range own.Charted(nil) {
			isEvent := s.Kind == story.Message || s.IsChange()
			isOrdinary := s.Time < other.Violated.Time && !s.Conflict && !own.IsMarked(s)
			isTwin := func(t *story.Step) bool { return slices.Contains(eventsOf(other, t), eventsOf(own, s)[0]) }
			if isEvent && isOrdinary && Takes(other.Run, own, s) && !slices.ContainsFunc(shown, isTwin) {
				c.report("one-sided step", "both runs have %s, but only panel %d draws it", c.line(s), side)
			}
		}
		problems = append(problems, c.problems...)
	}
	return problems
}

// eventsOf identifies a message or change independently of its program. A replacement is a removal too.
func eventsOf(told *story.Story, s *story.Step) []string {
	text := func(f datalog.Fact) string {
		return datalog.FormatTuple(told.Run.Program().SourceName(f.Relation), f.Args)
	}
	switch {
	case s.Kind == story.Message:
		return []string{fmt.Sprint(s.Node, " sends ", text(s.Tuple), " at ", s.Time)}
	case !s.IsChange():
		return nil
	}
	events := []string{fmt.Sprint(s.Kind, text(s.Tuple), s.Tuple.Time)}
	if old := s.Change().Old; old != nil {
		events = append(events, fmt.Sprint(story.Loss, text(*old), s.Tuple.Time))
	}
	return events
}
