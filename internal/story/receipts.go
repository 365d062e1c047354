package story

import (
	"slices"

	"molly/datalog"
	"molly/internal/base/numeral"
)

// receipts describes the messages that some steps read, with one phrase for equal replies.
func (n *narrator) receipts(steps []*Step) {
	var groups [][]*Step
	for _, m := range n.messagesRead(steps) {
		i := slices.IndexFunc(groups, func(g []*Step) bool {
			return covers(anonymous(g[0]), anonymous(m)) && (g[0].Arrives < n.moment.Time) == (m.Arrives < n.moment.Time)
		})
		if i < 0 {
			groups = append(groups, []*Step{m})
		} else {
			groups[i] = append(groups[i], m)
		}
	}
	for _, group := range groups {
		m, verb := group[0], "receives "
		if m.Arrives < n.moment.Time {
			verb = "has received "
		}
		var senders []string
		for _, m := range group {
			senders = append(senders, m.Node)
		}
		senders = slices.Compact(slices.Sorted(slices.Values(senders)))
		text := n.tuple(m.Tuple, m.To)
		differs := func(other *Step) bool { return !covers(m.Tuple, other.Tuple) }
		if !slices.ContainsFunc(group, n.needsArguments) {
			text = n.name(m.Tuple.Relation)
		} else if slices.ContainsFunc(group, differs) {
			text = n.tuple(anonymous(m), m.To)
		}
		if m.Delivery.Copy && len(group) == 1 {
			text = "the duplicate " + text
		} else if m.Late() && len(group) == 1 {
			text = "the delayed " + text
		}
		n.add(Phrase{Text: verb + text + " from " + numeral.And(senders), Step: m, Received: group})
	}
}

// anonymous returns the tuple of a message without its sender.
func anonymous(m *Step) datalog.Fact {
	tuple := m.Tuple
	tuple.Args = slices.Clone(tuple.Args)
	if i := slices.Index(tuple.Args[1:], datalog.String(m.Node)); i >= 0 {
		tuple.Args[1+i] = datalog.Value{}
	}
	return tuple
}

// needsArguments reports whether a reader cannot identify a message by its relation and sender, as
// the last such one that the text shows.
func (n *narrator) needsArguments(m *Step) bool {
	for other := range n.shown {
		if other.holdsOneOf([]*Step{m}) || other.Kind == Message && streamOf(other) == streamOf(m) && m.Time <= other.Time &&
			other.Time < n.moment.Time && !covers(m.Tuple, other.Tuple) {
			return true
		}
	}
	return !n.shown[m]
}

// messagesRead lists the messages of the moment that some steps read, and the earlier ones that they
// count. It skips those that a step's own text names.
func (n *narrator) messagesRead(steps []*Step) (list []*Step) {
	seen := map[*Step]bool{}
	for _, s := range steps {
		if s.Ignored || s.Kind == Handle {
			seen[s.Trigger] = true
		}
	}
	var visit func(*Step)
	visit = func(s *Step) {
		for _, c := range s.Causes {
			arrives := c.Kind == Message && c.To == n.moment.Node && !c.Lost() && c.Arrives == n.moment.Time
			passed := c.Node == n.moment.Node && c.Time == n.moment.Time && !n.shown[c.Step] && !c.Absence
			if seen[c.Step] || !arrives && !passed {
				continue
			}
			seen[c.Step] = true
			if arrives {
				list = append(list, c.Step)
			} else {
				visit(c.Step)
			}
		}
	}
	for _, s := range steps {
		visit(s)
		votes := n.Votes(s)
		completed := slices.ContainsFunc(votes, func(m *Step) bool { return m.Arrives == n.moment.Time })
		for _, vote := range votes {
			if !seen[vote] && (completed || s.Conflict) {
				list, seen[vote] = append(list, vote), true
			}
		}
	}
	return list
}
