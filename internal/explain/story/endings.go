package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/facts"
)

// findEndings records each change that replaces or deletes a shown tuple, if a figure has the step of
// the node that makes the change. Otherwise the tuple would seem to outlast that step. The changes are
// not part of the derivation.
func (b *builder) findEndings() {
	b.story.endings = map[*Step]int{}
	for _, s := range b.story.Steps {
		if b.story.StartsWith(s) {
			b.followTuple(s, OnChain)
		} else if !b.story.look(s).Hidden {
			b.followTuple(s, max(s.Level, OnChain))
		}
	}
}

// followTuple records the successive endings of a tuple that is shown at a level.
func (b *builder) followTuple(s *Step, level int) {
	for s.Kind == Gain {
		s = b.ending(s)
		if s == nil || b.story.look(s).Hidden || b.story.hides(s) ||
			b.implied(s) || b.CrashedBefore(s.Node, s.Time) {
			return
		}
		if b.story.Outcome != nil && b.isUnreadExpiry(s) {
			return
		}
		level = max(level, b.levelOfOccasion(s))
		if known, ok := b.story.endings[s]; level == unreached || (ok && known <= level) {
			return
		}
		b.story.endings[s] = level
		if !s.selected {
			b.story.look(s).Aside, s.Level = true, level
		}
	}
}

// isUnreadExpiry reports whether a tuple ends only because no rule keeps it, and the derivation does not
// read its absence.
func (b *builder) isUnreadExpiry(s *Step) bool {
	_, deleted := b.Deletion(facts.At(s.Tuple, s.Tuple.Time-1))
	return s.Kind == Loss && !s.selected && !deleted
}

// Drawn is [Story.Shown] with the changes by which those steps remove shown tuples. A lost message stands
// for its retransmissions.
func (s *Story) Drawn(level int) []*Step {
	shown := s.Shown(level)
	list := slices.DeleteFunc(slices.Clone(shown), func(step *Step) bool {
		return step.Lost() && slices.Contains(shown, s.look(step).Into)
	})
	for step, from := range s.endings {
		if from <= level && !slices.Contains(list, step) {
			list = append(list, step)
		}
	}
	s.builder.sortSteps(list)
	return list
}

// EndsTuple reports whether a change replaces or deletes a shown tuple.
func (s *Story) EndsTuple(step *Step) bool { return s.endings[step] > 0 }

// ending returns the step that removes the stored tuple of a Gain before the violation, or nil.
func (b *builder) ending(gain *Step) *Step {
	held := b.Find(gain.Tuple)
	if held == nil || !b.Stored[gain.Tuple.Relation] {
		return nil
	}
	for time := gain.Tuple.Time + 1; time <= b.story.Violated.Time; time++ {
		if next := b.Find(facts.At(gain.Tuple, time)); next != nil {
			held = next
		} else if !b.IsPaused(gain.Node, time) {
			return b.loss(held[0])
		}
	}
	return nil
}

// levelOfOccasion returns the lowest level that shows a change's node acting in the same round, or
// receiving a message that the change reads. It returns unreached if there is none.
func (b *builder) levelOfOccasion(change *Step) int {
	level := unreached
	for _, s := range b.story.Steps {
		if !b.story.look(s).Hidden && s.Node == change.Node && s.Time == change.Time {
			level = min(level, s.Level)
		}
	}
	for _, c := range b.readsOf(change).causes {
		if c.Kind == Message && c.selected && !b.story.look(c.Step).Hidden &&
			c.Message().Arrives == change.Time {
			level = min(level, c.Level)
		}
	}
	return level
}

// replacesAtOnce reports whether a step replaces the tuple of a Gain of the same round.
func (s *Step) replacesAtOnce(gain *Step) bool {
	return gain.Kind == Gain && s.Time == gain.Time && s.Change().Old != nil &&
		gain.Tuple.Equal(*s.Change().Old)
}

// StartsWith reports whether a lineage lists the tuple of a step as initial state.
func (s *Story) StartsWith(step *Step) bool {
	r := step.Tuple.Relation
	informative := func(v datalog.Value) bool { return v != datalog.Int(0) }
	return step.Initial() && step.Tuple.Time == 1 && s.look(step).Hidden && step.Node != "" &&
		slices.ContainsFunc(step.Tuple.Args[min(1, len(step.Tuple.Args)):], informative) &&
		slices.Contains(s.State, r) && !s.hides(step) && !s.Run.Program().Relations[r].Ghost
}
