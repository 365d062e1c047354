package story

import (
	"cmp"
	"slices"

	"molly/dedalus/datalog"
)

// minRetries is the number of ignored messages that shows that retrying does not help.
const minRetries = 3

// linkFutileRetries adds the requests that a stuck run repeats in vain. They are the protocol's own
// attempts to recover, even if no test confirms the guard that ignores them.
func (b *builder) linkFutileRetries() {
	if !b.progress() {
		return
	}
	relevant := b.Program.Cone([]datalog.RelID{b.story.Violated.Relation}, nil)
	for _, last := range b.lastArrivals() {
		if b.ctx.Err() != nil {
			return
		}
		streak := b.ignoredInARow(last)
		if len(streak) < minRetries {
			continue
		}
		first := streak[len(streak)-1]
		interval := streak[0].Time - streak[1].Time
		continues := streak[0].Time+interval >= b.story.Violated.Time
		known := refusalAt(b.story.Steps, first.Node, first.Guard) != nil
		if continues && !known && relevant[first.Tuple.Relation] && !b.hasAnswered(first) {
			first.essential = true
			b.link(&b.story.Violated.Causes, Cause{Step: first, Absence: true})
		}
	}
}

// arrivesInTime reports whether the effects of a message come before the violation.
func (b *builder) arrivesInTime(m *Step) bool {
	return !m.Lost() && m.Message().Arrives < b.story.Violated.Time
}

// sameChannel reports whether two messages have the same link and relation.
func (s *Step) sameChannel(other *Step) bool {
	return s.Node == other.Node && s.To == other.To && s.Tuple.Relation == other.Tuple.Relation
}

// lastArrivals returns the last message of each link and relation.
func (b *builder) lastArrivals() (list []*Step) {
	for _, m := range slices.Backward(b.Messages) {
		if b.arrivesInTime(m) && !slices.ContainsFunc(list, m.sameChannel) {
			list = append(list, m)
		}
	}
	slices.SortFunc(list, func(p, q *Step) int { // the order must not depend on where a loop is cut off
		return cmp.Or(cmp.Compare(p.Node, q.Node), cmp.Compare(p.To, q.To), cmp.Compare(p.Tuple.Relation, q.Tuple.Relation))
	})
	return list
}

// ignoredInARow returns the steps in which one guard ignores the last messages of a channel, the latest first.
func (b *builder) ignoredInARow(last *Step) (streak []*Step) {
	ignores := func(s *Step) bool {
		return s.Refusal().Ignored && s.Guard != nil && (streak == nil || s.Guard.Key() == streak[0].Guard.Key())
	}
	for _, m := range slices.Backward(b.byRelation[last.Tuple.Relation]) {
		if !b.arrivesInTime(m) || !m.sameChannel(last) {
			continue
		}
		i := slices.IndexFunc(b.refusedIn[m], ignores)
		if i < 0 {
			break
		}
		streak = append(streak, b.refusedIn[m][i])
	}
	return streak
}

// hasAnswered reports whether an ignored message only repeats one that has had its effect.
func (b *builder) hasAnswered(ignored *Step) bool {
	m := cmp.Or(ignored.Trigger.Trigger, ignored.Trigger)
	return b.firstArrivals[m.sentAs(0)] < m.Message().Arrives
}
