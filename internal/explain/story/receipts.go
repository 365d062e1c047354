package story

import (
	"slices"

	"molly/datalog"
	"molly/internal/base/numeral"
)

// receipts describes the messages that a node reads, with one phrase for equal replies. A refusal names
// an ignored message itself.
func (n *narrator) receipts() {
	var groups [][]*Step
	for _, m := range n.moment.Received {
		if slices.ContainsFunc(n.moment.Steps, func(s *Step) bool { return s.Ignored && s.Trigger == m }) {
			continue
		}
		i := slices.IndexFunc(groups, func(g []*Step) bool {
			return covers(anonymous(g[0]), anonymous(m)) && lateness(g[0]) == lateness(m)
		})
		if i < 0 {
			groups = append(groups, []*Step{m})
		} else {
			groups[i] = append(groups[i], m)
		}
	}
	for _, group := range groups {
		m := group[0]
		var senders []string
		for _, m := range group {
			senders = append(senders, m.Node)
		}
		tuple := m.Tuple
		if slices.ContainsFunc(group, func(other *Step) bool { return !covers(m.Tuple, other.Tuple) }) {
			tuple = anonymous(m)
		}
		from := numeral.And(slices.Compact(slices.Sorted(slices.Values(senders))))
		p := Phrase{Step: m, Received: group, object: lateness(m) + n.prose.tuple(tuple, m.To)}
		p.Text = "receives " + p.object + " from " + from
		n.add(p)
	}
}

// backlog names the messages that stay in a queue while the node receives another. A Handle names them itself.
func (n *narrator) backlog() {
	for _, m := range n.moment.Received {
		tuple := at(m.Tuple, n.moment.Time)
		if waiting := n.prose.teller.deferred(tuple); waiting != nil {
			n.add(Phrase{Text: "leaves " + n.prose.waiting(waiting, tuple) + " in its queue"})
			return
		}
	}
}

// lateness returns the words before a message that does not arrive on time, or "".
func lateness(m *Step) string {
	switch {
	case m.Delivery.Copy:
		return "the duplicate "
	case m.Late():
		return "the delayed "
	}
	return ""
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
