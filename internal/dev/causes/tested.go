package causes

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/explain/story"
	"molly/internal/explain/waiver"
	"molly/internal/explain/wording"
	"molly/internal/facts"
)

// checkedTurns are the turns of the loop in which a lift is repeated. Package waits uses 0 and 3.
var checkedTurns = []int{1, 2, 7}

// CheckWaits repeats the tests of a story in other turns. Its runs start from round 1, have a single
// lift, and are judged by their tuples instead of the rules of the property.
func CheckWaits(ctx context.Context, told *story.Story) []Problem {
	c := &checker{Explanation: &Explanation{Run: told.Run, Story: told}}
	if told.Stuck != nil {
		c.staysStuck(ctx)
	}
	c.waitClaims()
	misses := 0
	for _, s := range told.Waits {
		text := s.Node + " " + wording.Prose{Story: told}.Actions([]*story.Step{s})[0]
		if s.Refusal().AtEnd && !c.isTrueAtEnd(s) {
			c.report("outdated wait", "%s", text)
		}
		switch wait := s.Refusal().Wait; {
		case !wait.Test.Confirms():
			misses++
		case told.Stuck == nil, !liftsGuard(wait.Lift, s):
			c.report("untested wait", "%s", text)
		default:
			c.recovers(ctx, wait.Lift, text)
			c.inventions(ctx, s, text)
			c.blame(ctx, s, text)
		}
	}
	if misses > 2 || (misses > 0 && misses < len(told.Waits)) {
		c.report("needless near miss", "%d of %d waits are not confirmed", misses, len(told.Waits))
	}
	return c.problems
}

// liftsGuard reports whether a waiver is for the node and the premise that a wait shows.
func liftsGuard(l waiver.Lift, wait *story.Step) bool {
	shown := wait.Guard.Attempt.Rule.Body[wait.Guard.Literal]
	return l.Supplies != nil || (l.Premise.Is(shown) && slices.Contains(l.Nodes, wait.Node))
}

func (c *checker) isTrueAtEnd(wait *story.Step) bool {
	stated := slices.Concat(wait.Claims(), c.Story.Background(wait.Alone()))
	return !slices.ContainsFunc(stated, func(claim story.Claim) bool {
		current := claim.Time == wait.Time && c.Story.IsStored(claim.Relation)
		return current && c.holds(at(claim.Fact, c.Story.Violated.Time)) != claim.Holds
	})
}

func (c *checker) staysStuck(ctx context.Context) {
	run := c.longerRun(ctx)
	if run == nil {
		return
	}
	if c.reachesGoal(run, c.Story.Violated.Time) {
		c.report("not stuck", "the unchanged run recovers")
	}
	sent := slices.DeleteFunc(run.Messages(), func(m eval.Message) bool {
		return m.Sent < run.EOT()-c.Story.Stuck.Period
	})
	for _, repeated := range c.Story.Stuck.Messages {
		matches := func(m eval.Message) bool {
			tuple, _ := c.Story.Index.Source(datalog.Fact{Relation: m.Relation, Args: m.Args})
			return m.From.Text() == repeated.From && facts.Covers(repeated.Tuple, tuple)
		}
		if !slices.ContainsFunc(sent, matches) {
			c.report("false repetition", "a later turn lacks %s", run.Program().FormatFact(repeated.Tuple))
		}
	}
}

func (c *checker) recovers(ctx context.Context, l waiver.Lift, text string) {
	for _, turn := range checkedTurns {
		later := l.Later(turn * c.Story.Stuck.Period)
		if run := c.longerRun(ctx, later); run != nil && !c.reachesGoal(run, later.Time) {
			c.report("false confirmation", "%s, but lifting that at time %d does not help", text, later.Time)
		}
	}
}

// longerRun continues the run well beyond the checked turns. It reports an error and returns nil.
func (c *checker) longerRun(ctx context.Context, lifts ...waiver.Lift) *eval.Run {
	spec, loop := c.Run.Spec, c.Story.Stuck
	spec.EOT = loop.Start + 12*loop.Period + 60
	for _, t := range c.Run.Program().Timers() {
		spec.EOT += 2 * max(t.After, t.Every)
	}
	return c.lifted(ctx, spec, lifts...)
}

func (c *checker) reachesGoal(run *eval.Run, from int) bool {
	for time := from; time <= run.EOT(); time++ {
		if holds(run, at(c.Story.Violated.Fact, time)) != c.Story.Violated.Holds {
			return true
		}
	}
	return false
}
