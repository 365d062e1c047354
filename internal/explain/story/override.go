package story

import (
	"slices"

	"molly/datalog"
	"molly/eval"
)

// overrides returns the deletions of a round that a new insertion overrides. Such a round changes
// nothing, so no other step shows it.
func (t *teller) overrides(time int) (list []*Step) {
	for id, r := range t.program.Relations {
		if r.Purpose != datalog.DeleteHelper {
			continue
		}
		for _, f := range t.tuplesAt(datalog.RelID(id), time) {
			tuple, ok := t.source(t.run.Fact(f))
			if held := t.find(tuple); ok && held != nil && t.nodeOf(tuple) != "" {
				if s := t.override(t.gain(held[0]), time); s != nil {
					list = append(list, s)
				}
			}
		}
	}
	return list
}

// override returns the remark that a tuple outlasts its deletion in a round, or nil. A step that both
// deletes and inserts only replaces a value by the same one, and gets no remark.
func (t *teller) override(stored *Step, time int) *Step {
	deletion, deleted := t.deletion(at(stored.Tuple, time))
	next := t.find(at(stored.Tuple, time+1))
	if !deleted || next == nil || t.crashedBefore(t.nodeOf(stored.Tuple), time+1) {
		return nil
	}
	write, written := t.writing(next[0])
	if !written || t.copied(write.rule) >= 0 || t.program.IsDefault(write.rule) || write.rule.Generated() {
		return nil
	}
	round := time + 1
	if write.rule.Timing == datalog.Inductive {
		round = time
	}
	inserting, deleting := t.expand(next[0]), t.read(deletion)
	inserts, deletes := inserting.eventsAt(round), deleting.eventsAt(time)
	if slices.Equal(inserts, deletes) || slices.ContainsFunc(inserts, func(s *Step) bool { return slices.Contains(deletes, s) }) {
		return nil
	}
	s, _ := t.step(Still, at(stored.Tuple, round))
	s.Overrides = true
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
func (t *teller) rewrites(rival *Step) (list []*Step) {
	if rival.Kind != Gain || t.program.Relations[rival.Tuple.Relation].Key == nil {
		return nil
	}
	for _, f := range t.find(t.keyPattern(rival.Tuple)) {
		tuple := t.run.Fact(f)
		write, written := t.writing(f)
		if !written || t.gain(f).Tuple.Time == tuple.Time {
			continue
		}
		if write.rule.Timing == datalog.Inductive {
			tuple.Time--
		}
		s, _ := t.step(Still, tuple)
		s.Overrides, s.Rival = true, rival
		s.basis = func() *reads { return t.expand(f) }
		list = append(list, s)
	}
	return list
}

// overrideAt returns the remark about an overridden deletion of a node in a round, or nil.
func (s *Story) overrideAt(node string, time int) *Step {
	for _, step := range s.All() {
		if step.Overrides && step.Node == node && step.Time == time {
			return step
		}
	}
	return nil
}

// deletion returns the fact by which a delete rule fires for a tuple at the tuple's time.
func (t *teller) deletion(tuple datalog.Fact) (eval.FactID, bool) {
	for _, rule := range t.deleters(tuple.Relation) {
		for _, f := range t.run.At(rule.Head.Relation, tuple.Time) {
			if deleted, ok := t.source(t.run.Fact(f)); ok && t.deletes(rule) && covers(tuple, deleted) {
				return f, true
			}
		}
	}
	return 0, false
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
