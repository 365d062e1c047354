package outline

import (
	"cmp"
	"slices"

	"molly/internal/explain/story"
	"molly/internal/explain/wording"
	"molly/internal/facts"
)

// addWaits adds the last changes of a stuck run, its waits, and the events that failed to end them.
func (b *builder) addWaits() {
	s := b.Story
	for _, change := range s.LastChanges {
		b.addHistory(change)
	}
	for _, wait := range s.ShownWaits() {
		if s.Hides(wait) {
			continue
		}
		b.Waits = append(b.Waits, wait)
		for _, step := range s.MissedChances(wait) {
			b.addHistory(step)
		}
	}
	slices.SortStableFunc(b.Waits, inOrder)
}

// conflictHistory returns the changes of the stored tuples that the conflict names, and of no others of
// their relations. If the conflict has route(a, c, 0), these are the routes to c at all nodes.
func conflictHistory(s *story.Story) (changes []*story.Step) {
	seen := map[*story.Step]bool{}
	for _, c := range s.Conflict {
		relation := s.Index.Program.Relations[c.Relation]
		if !s.Index.Stored[c.Relation] || relation.Ghost {
			continue
		}
		pattern := c.Fact
		if relation.Key != nil {
			pattern = s.Index.KeyPattern(pattern)
		}
		if !every(pattern.Args[1:], facts.IsAny) { // otherwise only the node identifies the tuple
			pattern = facts.Unlocated(pattern)
		}
		for _, change := range s.History(c.Relation) {
			if facts.Covers(pattern, change.Tuple) && !seen[change] {
				seen[change] = true
				changes = append(changes, change)
			}
		}
	}
	return changes
}

// oscillates reports whether the tuples of the conflict keep changing in the loop that ends a run. Such a run
// can be at its goal from time to time, and is then not stuck.
func oscillates(s *story.Story) bool {
	if s.Loop == nil {
		return false
	}
	type event struct {
		kind  story.Kind
		tuple facts.TupleAt
	}
	eventAt := func(change *story.Step, time int) event {
		return event{change.Kind, facts.KeyOf(facts.At(change.Tuple, time))}
	}
	changes, end, happens := conflictHistory(s), s.Violated.Time, map[event]bool{}
	for _, change := range changes {
		happens[eventAt(change, change.Time)] = true
	}
	recursAt := func(change *story.Step, time int) bool { return happens[eventAt(change, time)] }
	inLoop := filter(changes, func(change *story.Step) bool {
		return change.Time >= s.Loop.Start && change.Tuple.Time > 1
	})
	// The loop is that of the slice, which may lack some of these changes.
	return len(inLoop) > 0 && every(inLoop, func(change *story.Step) bool {
		before, after := change.Time-s.Loop.Period, change.Time+s.Loop.Period
		return (before < s.Loop.Start || recursAt(change, before)) && (after >= end || recursAt(change, after))
	})
}

// addOscillation adds the changes of the conflict up to the end of the loop's first turn.
func (b *builder) addOscillation() {
	loop := b.Story.Loop
	for _, change := range conflictHistory(b.Story) {
		if change.Time >= loop.Start+loop.Period {
			continue
		}
		b.addHistory(change)
		restores := func(c story.Claim) bool {
			return c.Holds == (change.Kind == story.Gain) && facts.Covers(c.Fact, change.Tuple)
		}
		if m := b.owner[change]; m != nil && change.Time >= loop.Start {
			m.Conflict = m.Conflict || slices.ContainsFunc(b.Story.Conflict, restores)
		}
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

// citeIgnored adds the message to each milestone in which a node ignores one.
func (b *builder) citeIgnored() {
	for _, m := range b.ordered() {
		for _, s := range m.Steps {
			if s.Refusal().Ignored {
				m.Messages = appendNew(m.Messages, cmp.Or(s.Trigger.Trigger, s.Trigger))
			}
		}
	}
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

// LostRows returns the lost messages of a run without progress, with a row for each broadcast or set of equal
// replies. The loss is often all that has gone wrong, so a figure draws it.
func (o *Outline) LostRows() (rows []*Milestone) {
	labels := wording.Labeler{Story: o.Story}
	for _, s := range filter(o.Lost, o.drawsLoss) {
		i := slices.IndexFunc(rows, func(m *Milestone) bool {
			first := m.Lost[0]
			sameSender := every(m.Lost, func(other *story.Step) bool { return other.Node == s.Node })
			sameReceiver := every(m.Lost, func(other *story.Step) bool { return other.To == s.To })
			samePayload := labels.SamePayload(first.Tuple, s.Tuple)
			return (sameSender || sameReceiver) && first.Time == s.Time && samePayload
		})
		if i < 0 {
			i = len(rows)
			rows = append(rows, &Milestone{Kind: Loss, Time: s.Time})
		}
		rows[i].Lost = append(rows[i].Lost, s)
	}
	return rows
}

func (o *Outline) drawsLoss(s *story.Step) bool {
	return awaits(o.Story) && s.Message().Delivery.Lost && s.Node != s.To
}

func rowOf(wait *story.Step) *Milestone {
	m := &Milestone{Kind: Wait, Time: wait.Time, Nodes: []string{wait.Node}, Steps: []*story.Step{wait}}
	if on := wait.Refusal().On; on != nil {
		m.Messages = []*story.Step{on}
	}
	return m
}
