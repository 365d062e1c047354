package causes

import (
	"context"
	"slices"
	"strings"

	"molly/internal/facts"
	"molly/viz/scene"
)

// CheckAttack returns the problems of the outline of an attack that has a deciding step. The spec as written must take the
// steps that make its guard fail, and none that are faded.
func (o *Outlined) CheckAttack(ctx context.Context) []Problem {
	told, d := o.Story, o.Story.Decision
	c, written := checkerOf(told), d.Fixed.Run
	for _, s := range d.Reasons() {
		if !Takes(written, told, s) || !Takes(told.Run, told, s) || s.Time > d.Time {
			c.report("false reason", "%s", c.line(s))
		} else if !slices.Contains(o.Steps(), s) {
			c.report("missing reason", "%s", c.line(s))
		}
	}
	for _, s := range o.Steps() {
		if told.OnlyInAttack(s) && Takes(written, told, s) {
			c.report("false fading", "both runs have %s", c.line(s))
		}
	}
	for _, s := range d.Bug {
		kept := facts.At(s.Tuple, d.Time)
		kept.Relation, _ = written.Program().Lookup(told.Run.Program().SourceName(s.Tuple.Relation))
		if d.Keeps && !holds(written, kept) {
			c.report("false keeping", "%s", c.line(s))
		}
	}
	namesGuard := func(it scene.Item) bool { return strings.Contains(it.Title, told.Run.Program().Without.Plain) }
	if !slices.ContainsFunc(o.Figure.Items, namesGuard) {
		c.report("unnamed guard", "%s", told.Run.Program().Without)
	}
	return slices.Concat(c.problems, CheckDecision(ctx, told))
}
