package wording

import (
	"slices"

	"molly/internal/base/numeral"
	"molly/internal/explain/story"
	"molly/internal/facts"
)

// receipts describes the messages that a node reads, with one phrase for equal replies. A refusal names
// an ignored message itself.
func (n *narrator) receipts() {
	read := slices.DeleteFunc(slices.Clone(n.moment.Received), func(m *story.Step) bool { return n.ignored[m] })
	groups := groupBy(read, func(m *story.Step) any { return [2]any{timeless(story.Anonymous(m)), lateness(m)} })
	for _, group := range groups {
		m := group[0]
		var senders []string
		for _, m := range group {
			senders = append(senders, m.Node)
		}
		tuple := m.Tuple
		if slices.ContainsFunc(group, func(other *story.Step) bool { return !facts.Covers(m.Tuple, other.Tuple) }) {
			tuple = story.Anonymous(m)
		}
		from := numeral.And(slices.Compact(slices.Sorted(slices.Values(senders))))
		p := Phrase{Step: m, Received: group, verb: "receives " + lateness(m), object: n.prose.payload(tuple, m.To)}
		p.Text = p.verb + p.object + " from " + from
		n.add(p)
	}
}

// backlog names the messages that stay in a queue while the node receives another. A Handle names them itself.
func (n *narrator) backlog() {
	for _, m := range n.moment.Received {
		tuple := facts.At(m.Tuple, n.moment.Time)
		if waiting := n.prose.Index.Deferred(tuple); waiting != nil {
			n.add(Phrase{Text: "leaves " + n.prose.waiting(waiting, tuple) + " in its queue"})
			return
		}
	}
}

// lateness returns the words before a message that is not read on time, or "".
func lateness(m *story.Step) string {
	switch {
	case m.Message().Delivery.Copy:
		return "the duplicate "
	case m.Delayed():
		return "the delayed "
	case m.Buffered():
		return "the buffered "
	}
	return ""
}
