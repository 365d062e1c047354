package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/facts"
)

// underwayFor returns a message that would get a rule past its guard, or nil.
func (b *builder) underwayFor(g *facts.Guard) *Step {
	switch {
	case g.IsMissing():
		return b.underway(g.Tuple)
	case g.Counted != datalog.NoRelation && g.NeedsMore():
		return b.underway(g.Count.Source)
	}
	return nil
}

// underway returns a message for a pattern that is sent and not lost, but that its receiver has not
// handled by the end of the run, or nil. In a loop, such a message will fare like the earlier ones.
func (b *builder) underway(pattern datalog.Fact) *Step {
	last := b.story.Violated.Time
	if b.story.Loop != nil {
		return nil
	}
	for _, m := range slices.Backward(b.Messages) {
		if m.Time > last || m.Message().Delivery.Lost || m.Message().Delivery.Copy ||
			!facts.Covers(pattern, m.Tuple) || b.CrashedBefore(m.To, last+1) {
			continue
		}
		if b.Has(facts.At(m.Tuple, last)) { // the receiver has an equal message
			continue
		}
		queued := slices.ContainsFunc(b.Deferred(facts.At(m.Tuple, last)), func(f datalog.Fact) bool {
			return facts.Covers(f, m.Tuple)
		})
		if m.Message().Delivery.AfterEnd || m.Message().Arrives > last || queued {
			return m
		}
	}
	return b.sentLast(pattern)
}

// sentLast returns a message for a pattern that a node sends in the last round, or nil. The run has no
// record of it.
func (b *builder) sentLast(pattern datalog.Fact) *Step {
	last := b.story.Violated.Time
	for _, rule := range b.Writers(pattern.Relation) {
		start, unifies := b.ForHead(rule, facts.At(pattern, last+1), false)
		if !unifies || rule.Timing != datalog.Asynchronous || last < b.Run.EOT() {
			continue
		}
		for _, binding := range b.Attempts(start, 0) {
			tuple, _ := b.Source(binding.Group())
			from, to := b.Location(binding), b.NodeOf(tuple)
			if facts.Covers(pattern, tuple) && !b.Has(facts.At(tuple, last)) &&
				!b.CrashedBefore(from, last+1) && !b.CrashedBefore(to, last+1) {
				m := newStep(Message, from, last, tuple)
				m.To = to
				EditDetail[MessageDetail](m).Arrives = last + 1
				return m
			}
		}
	}
	return nil
}
