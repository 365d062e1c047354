package story

import (
	"cmp"
	"slices"

	"molly/datalog"
)

// minRetries is the number of ignored messages that shows that retrying does not help.
const minRetries = 3

// linkFutileRetries adds the requests that a stuck run repeats in vain. They are the protocol's own
// attempts to recover, even if no test confirms the guard that ignores them.
func (t *builder) linkFutileRetries() {
	if !t.progress() {
		return
	}
	relevant := t.Program.Cone([]datalog.RelID{t.story.Violated.Relation}, nil)
	for _, last := range t.lastArrivals() {
		streak := t.ignoredInARow(last)
		if len(streak) < minRetries {
			continue
		}
		first := streak[len(streak)-1]
		interval := streak[0].Time - streak[1].Time
		continues := streak[0].Time+interval >= t.story.Violated.Time
		known := refusalAt(t.story.Steps, first.Node, first.Guard) != nil
		if continues && !known && relevant[first.Tuple.Relation] && !t.hasAnswered(first) {
			first.essential = true
			t.link(&t.story.Violated.Causes, Cause{Step: first, Absence: true})
		}
	}
}

// arrivesInTime reports whether the effects of a message come before the violation.
func (t *builder) arrivesInTime(m *Step) bool {
	return !m.Lost() && m.Message().Arrives < t.story.Violated.Time
}

// sameChannel reports whether two messages have the same link and relation.
func (s *Step) sameChannel(other *Step) bool {
	return s.Node == other.Node && s.To == other.To && s.Tuple.Relation == other.Tuple.Relation
}

// lastArrivals returns the last message of each link and relation.
func (t *builder) lastArrivals() (list []*Step) {
	for _, m := range slices.Backward(t.Messages) {
		if t.arrivesInTime(m) && !slices.ContainsFunc(list, m.sameChannel) {
			list = append(list, m)
		}
	}
	slices.SortFunc(list, func(a, b *Step) int { // the order must not depend on where a loop is cut off
		return cmp.Or(cmp.Compare(a.Node, b.Node), cmp.Compare(a.To, b.To), cmp.Compare(a.Tuple.Relation, b.Tuple.Relation))
	})
	return list
}

// ignoredInARow returns the steps in which one guard ignores the last messages of a channel, the latest first.
func (t *builder) ignoredInARow(last *Step) (streak []*Step) {
	ignores := func(s *Step) bool {
		return s.Refusal().Ignored && s.Guard != nil && (streak == nil || s.Guard.Key() == streak[0].Guard.Key())
	}
	for _, m := range slices.Backward(t.byRelation[last.Tuple.Relation]) {
		if !t.arrivesInTime(m) || !m.sameChannel(last) {
			continue
		}
		i := slices.IndexFunc(t.refusedIn[m], ignores)
		if i < 0 {
			break
		}
		streak = append(streak, t.refusedIn[m][i])
	}
	return streak
}

// hasAnswered reports whether an ignored message only repeats one that has had its effect.
func (t *builder) hasAnswered(ignored *Step) bool {
	m := cmp.Or(ignored.Trigger.Trigger, ignored.Trigger)
	return t.firstArrivals[m.sentAs(0)] < m.Message().Arrives
}
