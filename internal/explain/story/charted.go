package story

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/facts"
)

// Charted lists the steps of the run that a chart draws, without the changes of some relations. A step
// stands for those that are folded into it.
func (s *Story) Charted(omitted []string) []*Step {
	b := s.builder
	list := slices.DeleteFunc(s.All(), func(step *Step) bool {
		switch {
		case step.Node == "", step.isStart() && !s.look(step).Marked && !step.Conflict:
			return true
		case s.look(step).kept:
			return false
		case !step.inRun, s.look(step).Omitted, s.look(step).Into != nil, s.hides(step), b.isRoutine(step):
			return true
		case step.Refusal().Lasting && !slices.Contains(s.Waits, step):
			return true
		case step.isIdle():
			return !step.selected // a chart has no room for every rule that changes nothing
		case !step.IsChange() || (step.Change().Discarded && !b.Stored[step.Tuple.Relation]):
			return false
		case s.edit.State != nil:
			return !slices.Contains(s.edit.State, step.Tuple.Relation)
		case step.Conflict:
			return false
		}
		relation := b.Program.Relations[step.Tuple.Relation]
		drawnAlready := step.Change().Old == nil && (step.Change().OnArrival || b.storesInput(step))
		return drawnAlready || (slices.Contains(omitted, relation.Name) && !s.showsLastChange(step))
	})
	return s.withFewWaits(s.withoutIgnoredHandles(list))
}

// withoutIgnoredHandles drops the step that takes a message from a queue if the next one ignores that message.
func (s *Story) withoutIgnoredHandles(steps []*Step) []*Step {
	ignored := map[*Step]bool{}
	for _, step := range steps {
		ignored[step.Trigger] = ignored[step.Trigger] || step.Refusal().Ignored
	}
	return slices.DeleteFunc(steps, func(step *Step) bool {
		plain := step.Faults == nil && !step.Conflict && !s.IsKept(step) && s.Look(step).Again == nil
		return step.Kind == Handle && ignored[step] && plain
	})
}

// maxEndBoxes is the most waits that a chart draws.
const maxEndBoxes = 3

// withFewWaits drops the waits that repeat a refusal of their round, and all but the first few of the others.
func (s *Story) withFewWaits(steps []*Step) []*Step {
	drawn := slices.DeleteFunc(s.ShownWaits(), func(wait *Step) bool {
		return !slices.Contains(steps, wait) || slices.ContainsFunc(steps, wait.repeatsRefusal)
	})
	drawn = drawn[:min(len(drawn), maxEndBoxes)]
	return slices.DeleteFunc(steps, func(step *Step) bool {
		return step.Refusal().Lasting && !s.IsKept(step) && !slices.Contains(drawn, step)
	})
}

// repeatsRefusal reports whether another step of the run has the guard of a wait, in the same round.
func (s *Step) repeatsRefusal(other *Step) bool {
	samePlace := other.Node == s.Node && other.Time == s.Time
	return samePlace && !other.Refusal().Lasting && other.sameRefusal(s)
}

// OmittedWaits counts the waits that the steps of a chart lack, unless the author hides them.
func (s *Story) OmittedWaits(charted []*Step) (n int) {
	for _, wait := range s.ShownWaits() {
		if !slices.Contains(charted, wait) && !s.hides(wait) && !slices.ContainsFunc(charted, wait.repeatsRefusal) {
			n++
		}
	}
	return n
}

// Omissible lists the relations whose changes a chart can leave out to fit. Those that only copy messages come
// first, those that the conflict reads last, and otherwise those with the most changes first.
func (s *Story) Omissible() []string {
	const copies, other, evidence = 0, 1, 2
	name := func(step *Step) string { return s.Run.Program().SourceName(step.Tuple.Relation) }
	changes, worth := map[string]int{}, map[string]int{}
	for _, step := range s.Charted(nil) {
		isNeeded := step.Conflict || s.look(step).kept || s.showsLastChange(step)
		if !step.IsChange() || isNeeded || !s.IsStored(step.Tuple.Relation) {
			continue
		}
		changes[name(step)]++
		if step.Kind == Gain && s.Index.copied(step) == nil {
			worth[name(step)] = max(worth[name(step)], other)
		}
		if s.readByConflict(step.Tuple.Relation) {
			worth[name(step)] = evidence
		}
	}
	for _, c := range s.Conflict {
		delete(changes, s.Run.Program().SourceName(c.Relation))
	}
	return slices.SortedFunc(maps.Keys(changes), func(a, b string) int {
		return cmp.Or(worth[a]-worth[b], changes[b]-changes[a], cmp.Compare(a, b))
	})

}

// FirstState returns the first state of a node, in the relations that change or are in the conflict.
func (s *Story) FirstState(node string, omitted []string) (list []datalog.Fact) {
	b := s.builder
	for r := range datalog.RelID(len(b.Stored)) {
		relation := b.Program.Relations[r]
		inConflict := s.edit.State == nil && slices.ContainsFunc(s.Conflict, func(c Claim) bool {
			return c.Relation == r
		})
		if !b.Stored[r] || relation.Ghost || slices.Contains(omitted, relation.Name) ||
			(!slices.Contains(s.State, r) && !inConflict && !s.Requested(r)) {
			continue
		}
		for _, tuple := range s.Holding(r, node, 1) {
			step := b.gain(b.Find(tuple)[0])
			later := func(c Cause) bool { return c.Kind != Gain || len(b.readsOf(c.Step).causes) > 0 }
			if !slices.ContainsFunc(b.readsOf(step).causes, later) && !step.Conflict && (s.look(step).kept || !s.hides(step)) {
				list = append(list, tuple)
			}
		}
	}
	return list
}

// Broadcast returns a key that two messages of a node and round share if one rule sends both for the
// same reason.
func (s *Story) Broadcast(message *Step) string {
	var key strings.Builder
	for _, event := range s.builder.readsOf(message).eventsAt(message.Time) {
		key.WriteString(fmt.Sprintln(event.Node, facts.KeyOf(event.Tuple)))
	}
	if rule := s.Index.ruleOf(message); rule != nil {
		key.WriteString(rule.Pos.String())
	}
	return key.String()
}

// OmittedChanges counts the changes that a chart lacks because they are outside the slice.
func (s *Story) OmittedChanges() (n int) {
	for step, look := range s.looks {
		if look.Omitted && !look.kept && step.IsChange() {
			n++
		}
	}
	return n
}
