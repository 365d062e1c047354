package causes

import (
	"context"
	"slices"

	"molly/eval"
	"molly/internal/explain/story"
)

// CheckLabels is the part of [Outcome.Check] that tests the labels of the run's own route as a reader would.
func (o Outcome) CheckLabels(ctx context.Context) []Problem {
	c := &checker{Explanation: &Explanation{Run: o.Story.Run, Story: o.Story}}
	for _, s := range o.Story.Steps {
		if r := s.Message().Redundancy; r != nil && r.Group[0] == s {
			c.wholeSpec(ctx, r)
		}
	}
	return c.problems
}

// wholeSpec tests a label as a reader would: it loses the messages that the label calls dispensable, and
// no others. It ignores [story.Redundancy.Without], under which the label was found.
func (c *checker) wholeSpec(ctx context.Context, r *story.Redundancy) {
	size := len(r.Group)
	for first := range size {
		rotated := slices.Concat(r.Group[first:], r.Group[:first])
		spares := rotated[r.Needed:]
		if !c.reaches(c.without(ctx, func(m eval.Message) bool { return c.repeats(m, spares) })) {
			c.report("false quorum", "the goal fails with %d of %d messages", r.Needed, size)
		}
	}
	isMember := func(m eval.Message) bool { return c.repeats(m, r.Group) }
	if r.Replaceable && !c.reaches(c.without(ctx, isMember)) {
		c.report("false quorum", "no other messages replace those of time %d", r.Group[0].Time)
	}
	for i := 0; i < size && r.Resent; i++ {
		others := slices.Concat(r.Group[:i], r.Group[i+1:])
		c.retries(ctx, r.Group[i], others[r.Needed-1:], r.Attempts)
	}
}

// retries checks that the goal survives the loss of a message, and that of all but one of its attempts.
func (c *checker) retries(ctx context.Context, s *story.Step, spares []*story.Step, attempts int) {
	losing := func(isLost func(time int) bool) (*eval.Run, error) {
		return c.without(ctx, func(m eval.Message) bool {
			return c.repeats(m, spares) || (c.is(m, s, m.Sent) && isLost(m.Sent))
		})
	}
	if !c.reaches(losing(func(time int) bool { return time == s.Time })) {
		c.report("false attempts", "the loss of the message of time %d removes the goal", s.Time)
	}
	if attempts < 2 {
		return
	}
	var times []int
	c.reaches(losing(func(time int) bool {
		times = append(times, time)
		return true
	}))
	sufficient := 0
	for _, kept := range slices.Compact(slices.Sorted(slices.Values(times))) {
		if sufficient < attempts && c.reaches(losing(func(time int) bool { return time < kept })) &&
			c.reaches(losing(func(time int) bool { return time != kept })) {
			sufficient++
		}
	}
	if sufficient < attempts {
		c.report("false attempts", "%d attempts of the message of time %d suffice, not %d",
			sufficient, s.Time, attempts)
	}
}

// without repeats the run with further losses.
func (c *checker) without(ctx context.Context, lost func(eval.Message) bool) (*eval.Run, error) {
	return c.Run.Restricted(ctx, func(m eval.Message) bool { return !lost(m) })
}
