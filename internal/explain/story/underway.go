package story

import (
	"slices"

	"molly/datalog"
	"molly/internal/explain/facts"
)

// underwayFor returns a message that would get a rule past its guard, or nil.
func (t *builder) underwayFor(g *facts.Guard) *Step {
	switch {
	case g.IsMissing():
		return t.underway(g.Tuple)
	case g.Counted != datalog.NoRelation && g.NeedsMore():
		return t.underway(g.Count.Source)
	}
	return nil
}

// underway returns a message for a pattern that is sent and not lost, but that its receiver has not
// handled by the end of the run, or nil. In a loop, such a message will fare like the earlier ones.
func (t *builder) underway(pattern datalog.Fact) *Step {
	last := t.story.Violated.Time
	if t.story.Loop != nil {
		return nil
	}
	for _, m := range slices.Backward(t.Messages) {
		if m.Time > last || m.Message().Delivery.Lost || m.Message().Delivery.Copy ||
			!facts.Covers(pattern, m.Tuple) || t.CrashedBefore(m.To, last+1) {
			continue
		}
		if t.Has(facts.At(m.Tuple, last)) { // the receiver has an equal message
			continue
		}
		queued := slices.ContainsFunc(t.Deferred(facts.At(m.Tuple, last)), func(f datalog.Fact) bool {
			return facts.Covers(f, m.Tuple)
		})
		if m.Message().Delivery.AfterEnd || m.Message().Arrives > last || queued {
			return m
		}
	}
	return t.sentLast(pattern)
}

// sentLast returns a message for a pattern that a node sends in the last round, or nil. The run has no
// record of it.
func (t *builder) sentLast(pattern datalog.Fact) *Step {
	last := t.story.Violated.Time
	for _, rule := range t.Writers(pattern.Relation) {
		start, unifies := t.ForHead(rule, facts.At(pattern, last+1), false)
		if !unifies || rule.Timing != datalog.Asynchronous || last < t.Run.EOT() {
			continue
		}
		for _, b := range t.Attempts(start, 0) {
			tuple, _ := t.Source(b.Group())
			from, to := t.Location(b), t.NodeOf(tuple)
			if facts.Covers(pattern, tuple) && !t.Has(facts.At(tuple, last)) &&
				!t.CrashedBefore(from, last+1) && !t.CrashedBefore(to, last+1) {
				m := newStep(Message, from, last, tuple)
				m.To = to
				m.Message().Arrives = last + 1
				return m
			}
		}
	}
	return nil
}
