package outline

import (
	"cmp"
	"slices"

	"molly/internal/explain/story"
)

// addWaits adds the step that begins the wait of a stuck run and, for each guard that blocks it, the
// steps that wrote its state or failed to change it.
func (b *builder) addWaits() {
	s := b.Story
	b.addOnset()
	for _, wait := range s.Waits {
		if s.Hides(wait) {
			continue
		}
		b.Waits = append(b.Waits, wait)
		for _, step := range s.Behind(wait) {
			b.addHistory(step)
		}
	}
	slices.SortStableFunc(b.Waits, inOrder)
}

// addOnset adds the last write of the conflict before the wait begins.
func (b *builder) addOnset() {
	var last *story.Step
	for _, c := range b.Story.Roots() {
		isWrite := c.Conflict && c.IsChange() && b.isState(c.Tuple.Relation)
		inTime := b.Story.Transient == nil || readable(c.Step) <= b.Since()
		if isWrite && inTime && (last == nil || c.Time > last.Time) {
			last = c.Step
		}
	}
	if last != nil {
		b.addHistory(last)
	}
}

func (b *builder) addHistory(s *story.Step) {
	switch {
	case b.Story.Hides(s), s.Node == "":
	case b.isInitial(s):
		b.Start = appendNew(b.Start, s)
	case s.IsChange():
		b.put(State, s)
	default:
		b.put(Junction, s)
	}
}

// citeTriggers takes the place of the contraction, because the waits say what matters in a stuck run.
func (b *builder) citeTriggers() {
	for _, m := range filter(b.ordered(), (*Milestone).isReaction) {
		b.citeEnablers(m)
		for _, s := range m.Steps {
			if s.Refusal().Ignored {
				m.Messages = appendNew(m.Messages, cmp.Or(s.Trigger.Trigger, s.Trigger))
			}
		}
	}
	b.Inputs = filter(b.steps, func(s *story.Step) bool {
		return b.isOpenInput(s) && s.Faults != nil && !b.isRedundant(s)
	})
}

// Since returns the round from which a stuck run waits without a break.
func (o *Outline) Since() int {
	s := o.Story
	waiting := s.Violated.Fact
	if s.Transient == nil && waiting.Relation == s.Index.Program.Post {
		waiting.Relation = s.Index.Program.Pre
	}
	goal := s.Violated.Fact
	for goal.Time > 1 {
		goal.Time--
		waiting.Time--
		isOwed := waiting.Relation == goal.Relation || s.Index.Has(waiting)
		if !isOwed || s.Index.Has(goal) != s.Violated.Holds {
			return goal.Time + 1
		}
	}
	return 1
}

// Rows returns the milestones, followed by one for each wait.
func (o *Outline) Rows() []*Milestone {
	rows := slices.Clone(o.Milestones)
	for _, wait := range o.Waits {
		rows = append(rows, rowOf(wait))
	}
	return rows
}

func rowOf(wait *story.Step) *Milestone {
	m := &Milestone{Kind: Wait, Time: wait.Time, Nodes: []string{wait.Node}, Steps: []*story.Step{wait}}
	if on := wait.Refusal().On; on != nil {
		m.Messages = []*story.Step{on}
	}
	return m
}

// mayBeUnsafe reports whether pre and post may state safety, such as durability. Such a run never
// recovers either, but its waits are beside the point, unless a guard withholds a missing tuple.
func mayBeUnsafe(s *story.Story) bool {
	if s.Stuck == nil || s.Transient != nil {
		return false
	}
	lacksTuple := s.Shortfall != nil || !every(s.Conflict, func(c story.Claim) bool { return c.Holds })
	return !lacksTuple || !slices.ContainsFunc(s.Waits, isWaived)
}

func isWaived(wait *story.Step) bool { return wait.Refusal().Wait.Lift.Nodes != nil }
