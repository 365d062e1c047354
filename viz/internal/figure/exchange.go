package figure

import (
	"slices"
	"strings"

	"molly/internal/explain/story"
)

// markExchanges finds the rounds in which replicas send the same message to each other, and otherwise
// take equal steps. Their receivers differ, so only one row for the exchange lets them share a box.
func (c *canvas) markExchanges(boxes []*vertex) {
	for _, v := range boxes {
		for _, s := range v.steps {
			if s.Kind == story.Message && v.exchange == "" {
				c.markExchange(boxes, s)
			}
		}
	}
}

// markExchange replaces the messages like a given one with a row, if they are a complete exchange.
func (c *canvas) markExchange(boxes []*vertex, message *story.Step) {
	label := c.words.Label(message)
	like := func(s *story.Step) bool {
		sameRelation := s.Kind == story.Message && s.Tuple.Relation == message.Tuple.Relation
		return sameRelation && s.Time == message.Time && c.words.Fate(s) == "" && c.words.Label(s) == label
	}
	var senders []*vertex
	var nodes, names []string
	var sent []*story.Step
	for _, v := range boxes {
		if own := slices.DeleteFunc(slices.Clone(v.steps), func(s *story.Step) bool { return !like(s) }); len(own) > 0 {
			senders, sent = append(senders, v), append(sent, own...)
			nodes, names = append(nodes, v.nodes[0]), append(names, c.words.Name(v.nodes[0]))
		}
	}
	complete, toSelf := isExchange(nodes, sent)
	differsInPart := len(c.splitByDifference([][]*story.Step{sent})) > 1
	if !complete || differsInPart || slices.ContainsFunc(sent, c.words.IsMarked) {
		return
	}
	rest := func(v *vertex) []*story.Step { return slices.DeleteFunc(slices.Clone(v.steps), like) }
	for _, v := range senders {
		if v.exchange != "" || c.isSingledOut(v) || v.hasEdgeInRound(boxes) ||
			!c.sameRows(rest(v), rest(senders[0])) {
			return
		}
	}
	row := label + c.words.Word(" → each other", " ↔")
	if toSelf {
		row = label + " → " + strings.Join(names, ", ")
	}
	for _, v := range senders {
		v.steps, v.equal, v.exchange, v.exchanged = rest(v), slices.Clone(v.steps), row, sent
	}
}

// exchangeLabel returns the redundancy that the messages of an exchange share, or states that it varies.
func (c *canvas) exchangeLabel(v *vertex) string {
	var labels []string
	for _, m := range v.exchanged {
		if m.Travels() {
			labels = append(labels, c.redundancyOf(m))
		}
	}
	labels = slices.Compact(labels)
	if len(labels) > 1 {
		return c.words.Word("redundancy varies", "?/n")
	}
	return strings.Join(labels, "")
}

// isExchange reports whether each of several nodes sends to all others and to nobody else. Either all
// or none of them must send to themselves too.
func isExchange(nodes []string, sent []*story.Step) (complete, toSelf bool) {
	links := map[[2]string]bool{}
	for _, m := range sent {
		if !slices.Contains(nodes, m.To) {
			return false, false
		}
		links[[2]string{m.Node, m.To}] = true
		toSelf = toSelf || m.Node == m.To
	}
	receivers := len(nodes) - 1
	if toSelf {
		receivers++
	}
	return len(nodes) > 1 && len(links) == len(nodes)*receivers, toSelf
}
