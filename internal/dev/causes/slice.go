package causes

import (
	"slices"

	"molly/failure"
	"molly/internal/explain/story"
	"molly/internal/explain/wording"
	"molly/internal/facts"
)

// slice checks that the shown part of a run has every fault and input, the send of each receipt, and
// every change of the state that it reads or writes. It must also count what it omits.
func (c *checker) slice() {
	shown := map[*story.Step]bool{}
	faults := map[failure.Fault]bool{}
	for _, m := range c.Story.Slice {
		for _, s := range m.Steps {
			shown[s] = true
			for _, f := range s.Faults {
				faults[f] = true
			}
		}
	}
	isHidden := func(f failure.Fault) bool { return !faults[f] }
	var omitted []*story.Step
	for _, m := range c.Story.Moments {
		for _, s := range m.Steps {
			if !shown[s] && (slices.ContainsFunc(s.Faults, isHidden) || s.InDerivation()) {
				c.report("sliced cause", "the slice lacks a fault, input or cause at %s at time %d", s.Node, s.Time)
			} else if !shown[s] && !s.IsRemark() {
				omitted = append(omitted, s)
			}
		}
	}
	if len(omitted) > c.Story.Omitted {
		c.report("uncounted step", "the slice omits %d steps, but counts %d", len(omitted), c.Story.Omitted)
	}
	moments := slices.Clone(c.Story.Slice)
	for _, wait := range c.Story.Waits {
		moments = append(moments, wait.Alone())
	}
	for _, m := range moments {
		for _, s := range omitted {
			handles := func(step *story.Step) bool { return step.Trigger == s }
			if slices.Contains(m.Received, s) || slices.ContainsFunc(m.Steps, handles) {
				c.report("sliced send", "%s receives an omitted message at time %d", m.Node, m.Time)
			}
		}
		for _, phrase := range (wording.Prose{Story: c.Story}).Phrases([]*story.Moment{m})[0] {
			c.followable(phrase.Claims, m.Time, omitted)
		}
	}
	c.followable(c.Story.Conflict, c.Story.Violated.Time, omitted)
}

// followable checks that no omitted step has changed the tuples of some claims by a round.
func (c *checker) followable(claims []story.Claim, time int, omitted []*story.Step) {
	for _, claim := range claims {
		for _, s := range omitted {
			changes := facts.Covers(claim.Fact, s.Tuple) || (s.Change().Old != nil &&
				facts.Covers(claim.Fact, *s.Change().Old))
			if s.IsChange() && changes && s.Time <= time {
				c.report("sliced change", "%s changes at time %d", c.Run.Program().FormatFact(claim.Fact), s.Time)
			}
		}
	}
}
