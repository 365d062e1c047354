package causes

import (
	"context"
	"slices"

	"molly/eval"
	"molly/internal/explain/story"
)

// CheckNecessary checks that the derivation of an outcome has each message of a relation without
// which the goal fails.
func (o Outcome) CheckNecessary(ctx context.Context, relation string) []Problem {
	c := &checker{Explanation: &Explanation{Run: o.Story.Run, Story: o.Story}}
	key := func(m eval.Message) string { return c.key(m.Relation, m.From.Text(), m.Args, m.Sent) }
	for _, m := range c.Run.Messages() {
		sends := func(s *story.Step) bool { return s.Kind == story.Message && c.is(m, s, s.Time) }
		if c.Run.Program().SourceName(m.Relation) != relation || slices.ContainsFunc(o.Story.Steps, sends) {
			continue
		}
		isOther := func(other eval.Message) bool { return key(other) != key(m) }
		if !c.reaches(c.Run.Restricted(ctx, isOther)) {
			c.report("dropped necessary message", "%s", key(m))
		}
	}
	return c.problems
}

// CheckSufficient checks that each route of an outcome reaches the goal if, of the messages of a relation,
// only those of its derivation arrive. Unlike in [Outcome.Check], no retransmission may stand in for them.
func (o Outcome) CheckSufficient(ctx context.Context, relation string) (problems []Problem) {
	derivations := []*story.Story{o.Story}
	for _, r := range o.Story.Outcome.Routes {
		derivations = append(derivations, r.Story)
	}
	for i, derivation := range derivations {
		c := &checker{Explanation: &Explanation{Run: derivation.Run, Story: o.Story}}
		arrives := func(m eval.Message) bool {
			sends := func(s *story.Step) bool { return s.Kind == story.Message && c.is(m, s, s.Time) }
			return c.Run.Program().SourceName(m.Relation) != relation || slices.ContainsFunc(derivation.Steps, sends)
		}
		if !c.reaches(c.Run.Restricted(ctx, arrives)) {
			c.report("expired support", "route %d needs another message of %s", i+1, relation)
		}
		problems = append(problems, c.problems...)
	}
	return problems
}
