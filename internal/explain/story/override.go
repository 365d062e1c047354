package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/facts"
)

// overrides returns the deletions of a round that a new insertion overrides. Such a round changes
// nothing, so no other step shows it.
func (x *Index) overrides(time int) (list []*Step) {
	for id, r := range x.Program.Relations {
		if r.Purpose != datalog.DeleteHelper {
			continue
		}
		for _, f := range x.TuplesAt(datalog.RelID(id), time) {
			tuple, ok := x.Source(x.Run.Fact(f))
			if held := x.Find(tuple); ok && held != nil && x.NodeOf(tuple) != "" {
				if s := x.override(x.gain(held[0]), time); s != nil {
					list = append(list, s)
				}
			}
		}
	}
	return list
}

// override returns the remark that a tuple outlasts its deletion in a round, or nil. A step that both
// deletes and inserts only replaces a value by the same one, and gets no remark.
func (x *Index) override(stored *Step, time int) *Step {
	deletion, deleted := x.Deletion(facts.At(stored.Tuple, time))
	next := x.Find(facts.At(stored.Tuple, time+1))
	if !deleted || next == nil || x.CrashedBefore(x.NodeOf(stored.Tuple), time+1) {
		return nil
	}
	write, written := x.Writing(next[0])
	if !written || x.Copied(write.Rule) >= 0 || x.Program.IsDefault(write.Rule) || write.Rule.Generated() {
		return nil
	}
	round := time + 1
	if write.Rule.Timing == datalog.Inductive {
		round = time
	}
	inserting, deleting := x.expand(next[0]), x.read(deletion)
	inserts, deletes := inserting.eventsAt(round), deleting.eventsAt(time)
	if slices.Equal(inserts, deletes) ||
		slices.ContainsFunc(inserts, func(s *Step) bool { return slices.Contains(deletes, s) }) {
		return nil
	}
	s, _ := x.step(Still, facts.At(stored.Tuple, round))
	EditDetail[StillDetail](s).Overrides = true
	if inserts != nil {
		s.Trigger = inserts[0]
	}
	s.basis = func() *reads {
		r := &reads{}
		r.merge(deleting, Cause{})
		r.merge(inserting, Cause{})
		r.add(Cause{Step: stored, weak: true})
		return r
	}
	return s
}

// rewrites returns the remarks that a node writes old values of a key again, in the round in which it
// writes a new one. They change nothing, but are the reason why the new value does not replace them.
func (x *Index) rewrites(rival *Step) (list []*Step) {
	if rival.Kind != Gain || x.Program.Relations[rival.Tuple.Relation].Key == nil {
		return nil
	}
	for _, f := range x.Find(x.KeyPattern(rival.Tuple)) {
		tuple := x.Run.Fact(f)
		write, written := x.Writing(f)
		if !written || x.gain(f).Tuple.Time == tuple.Time {
			continue
		}
		if write.Rule.Timing == datalog.Inductive {
			tuple.Time--
		}
		s, _ := x.step(Still, tuple)
		*EditDetail[StillDetail](s) = StillDetail{Overrides: true, Rival: rival}
		s.basis = func() *reads { return x.expand(f) }
		list = append(list, s)
	}
	return list
}

// overrideAt returns the remark about an overridden deletion of a node in a round, or nil.
func (s *Story) overrideAt(node string, time int) *Step {
	for _, step := range s.All() {
		if step.Still().Overrides && step.Node == node && step.Time == time {
			return step
		}
	}
	return nil
}

// eventsAt returns the messages, inputs and timeouts of one round among the causes.
func (r *reads) eventsAt(time int) (list []*Step) {
	for _, c := range r.causes {
		event := c.Kind == Message || c.Kind == Input || c.Kind == Handle || c.Kind == Timeout
		if event && !c.Absence && c.readable() == time {
			list = append(list, c.Step)
		}
	}
	return list
}
