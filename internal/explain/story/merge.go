package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/facts"
)

// merging returns the remark that an event makes a rule write a tuple that its node already has, or nil.
//
// A relation is a set, so the write changes nothing. That is mostly intended, but it loses an element if the
// author means a list. So only the relations without a key get the remark, if rules delete their tuples
// or add them up.
func (x *Index) merging(b facts.Binding, trigger *Step) *Step {
	head, ok := x.Source(b.Head())
	if !ok || b.Rule.Timing != datalog.Inductive || !x.Acts(b.Rule) || x.Deletes(b.Rule) || b.Rule.Aggregates() {
		return nil
	}
	r, held := head.Relation, facts.At(head, b.Time)
	isSet := x.Carried[r] && x.Program.Relations[r].Key == nil
	if !isSet || !x.Has(held) || !x.Has(head) || (x.Deleters(r) == nil && !x.IsSummed(r)) {
		return nil
	}
	if _, deleted := x.Deletion(held); deleted { // see [Index.override]
		return nil
	}
	s, fresh := x.step(Still, held)
	if fresh {
		s.Trigger = trigger
		EditDetail[StillDetail](s).Merges = true
		s.basis = func() *reads {
			r := &reads{}
			x.readBinding(r, b)
			x.noteFiring(r, b.Head(), []facts.Binding{b})
			return r
		}
	}
	return s
}

// losesWrite reports whether a step of a moment is a merge that may matter: the derivation has the first
// write, and the event changes other state, as if the tuple were new.
func (b *builder) losesWrite(s *Step, m *Moment) bool {
	if !s.Still().Merges || !b.gain(b.Find(s.Tuple)[0]).selected {
		return false
	}
	return slices.ContainsFunc(m.Steps, func(change *Step) bool {
		reacts := slices.ContainsFunc(change.Causes, func(c Cause) bool { return c.Step == s.Trigger })
		return change.IsChange() && change.selected && reacts
	})
}
