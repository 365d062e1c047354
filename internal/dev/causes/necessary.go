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
