package figure

import (
	"slices"
	"strings"

	"molly/internal/explain/story"
)

// exchange is a message that several nodes send to the same receivers in one round, such as the votes of a
// Byzantine protocol. Each receiver has its own quorum, and each sender is among the receivers, so the
// senders can share a box only if one row stands for all these messages.
type exchange struct {
	label     string
	messages  []*story.Step // those of the derivation; the run may have more
	receivers []string
	toSelf    bool // each sender that is a receiver sends the message to itself too
}

// markExchanges moves the messages of each exchange from the steps of their boxes to its row.
func (c *canvas) markExchanges(boxes []*vertex) {
	type kind struct {
		label string
		time  int
	}
	var kinds []kind
	messages, boxOf := map[kind][]*story.Step{}, map[*story.Step]*vertex{}
	for _, v := range boxes {
		for _, s := range v.steps {
			if s.Kind != story.Message || c.words.Fate(s) != "" {
				continue
			}
			k := kind{c.words.Label(s), s.Time}
			if messages[k] == nil {
				kinds = append(kinds, k)
			}
			messages[k], boxOf[s] = append(messages[k], s), v
		}
	}
	for _, k := range kinds {
		x := c.exchangeOf(messages[k])
		if x == nil {
			continue
		}
		for _, m := range x.messages {
			v := boxOf[m]
			v.steps = slices.DeleteFunc(v.steps, func(s *story.Step) bool { return s == m })
			v.equal = append(v.equal, m)
			if !slices.Contains(v.exchanges, x) {
				v.exchanges = append(v.exchanges, x)
			}
		}
	}
}

// link is a sender and a receiver.
type link [2]string

// exchangeOf returns the exchange among the equal messages of a round, or nil. A derivation reads only a
// quorum at each receiver, so the run decides whether a sender reaches all of them.
func (c *canvas) exchangeOf(equal []*story.Step) *exchange {
	differsInPart := len(c.splitByDifference([][]*story.Step{equal})) > 1
	if len(equal) < 2 || differsInPart || slices.ContainsFunc(equal, c.words.IsMarked) {
		return nil
	}
	x := &exchange{label: c.words.Label(equal[0]), messages: slices.Clone(equal)}
	x.receivers = c.nodesAmong(equal, receiverOf)
	sent := c.linksLike(equal[0])
	x.messages = slices.DeleteFunc(x.messages, func(m *story.Step) bool {
		return slices.ContainsFunc(x.receivers, func(to string) bool { return to != m.Node && !sent[link{m.Node, to}] })
	})
	isEcho := func(m *story.Step) bool { return m.Node == m.To }
	lacksEcho := func(m *story.Step) bool { return x.receives(m.Node) && !sent[link{m.Node, m.Node}] }
	x.toSelf = slices.ContainsFunc(x.messages, isEcho) && !slices.ContainsFunc(x.messages, lacksEcho)
	if !x.toSelf {
		x.messages = slices.DeleteFunc(x.messages, isEcho)
	}
	senders := c.nodesAmong(x.messages, senderOf)
	// Senders that are no receivers share a box anyway, and only a brief lineage needs the saved rows.
	savesRoom := slices.ContainsFunc(senders, x.receives) || (c.brief && len(x.receivers) > 1)
	// Otherwise the row would add more messages than a quorum explains, as in a chain of relays.
	hasQuorum := len(x.messages) > len(c.nodesAmong(x.messages, receiverOf))
	if len(senders) < 2 || !savesRoom || !(hasQuorum || slices.Equal(senders, x.receivers)) {
		return nil
	}
	return x
}

func senderOf(m *story.Step) string   { return m.Node }
func receiverOf(m *story.Step) string { return m.To }

// nodesAmong returns one end of some messages, in the order of the run's nodes.
func (c *canvas) nodesAmong(messages []*story.Step, end func(*story.Step) string) []string {
	return slices.DeleteFunc(slices.Clone(c.words.Run.Nodes()), func(node string) bool {
		return !slices.ContainsFunc(messages, func(m *story.Step) bool { return end(m) == node })
	})
}

// linksLike returns the links on which the run delivers a message like a given one, in the same round.
func (c *canvas) linksLike(like *story.Step) map[link]bool {
	links, payload := map[link]bool{}, c.words.Payload(like.Tuple)
	for _, m := range c.words.Index.Messages {
		isAlike := m.Time == like.Time && m.Tuple.Relation == like.Tuple.Relation
		if isAlike && !m.Lost() && !m.Late() && c.words.Payload(m.Tuple) == payload {
			links[link{m.Node, m.To}] = true
		}
	}
	return links
}

func (x *exchange) receives(node string) bool { return slices.Contains(x.receivers, node) }

// sameExchanges reports whether the rows for the exchanges of two nodes are true of both together.
func sameExchanges(a, b *vertex) bool {
	return slices.EqualFunc(a.exchanges, b.exchanges, func(x, y *exchange) bool {
		return x == y && (x.toSelf || x.receives(a.nodes[0]) == x.receives(b.nodes[0]))
	})
}

func (c *canvas) names(nodes []string) string {
	var names []string
	for _, node := range nodes {
		names = append(names, c.words.Name(node))
	}
	return strings.Join(names, ", ")
}

// exchangeRows returns the row of an exchange in a box of its senders, with its labels.
func (c *canvas) exchangeRows(v *vertex, x *exchange, width float64) []row {
	isSender := func(node string) bool { return slices.Contains(v.nodes, node) }
	text := " → " + c.names(x.receivers)
	if others := slices.DeleteFunc(slices.Clone(x.receivers), isSender); !x.toSelf && x.receives(v.nodes[0]) {
		text = " → " + c.names(others)
		if len(v.nodes) > 1 {
			text = strings.TrimSuffix(c.words.Word(" → each other, ", " ↔, ")+c.names(others), ", ")
		}
	}
	r := row{Block: c.Wrap(x.label+text, false, c.Chain, width, c.NextNumber(false))}
	if c.marksDifference(x.messages) {
		r.fill = c.Mark
	}
	own := slices.DeleteFunc(slices.Clone(x.messages), func(m *story.Step) bool { return !isSender(m.Node) })
	labels := c.exchangeLabels(x, own)
	if len(labels) == 1 {
		return c.annotate(r, labels[0], c.drawnAgain(own...), width)
	}
	rows := c.annotate(r, "", c.drawnAgain(own...), width)
	for _, label := range labels {
		rows = append(rows, row{Block: c.Wrap(label, true, c.Result, width, "")})
	}
	return rows
}

// exchangeLabels returns the redundancy of some messages of an exchange: a label for the receivers that have
// the same quorum, or else for such senders.
func (c *canvas) exchangeLabels(x *exchange, messages []*story.Step) []string {
	messages = slices.DeleteFunc(slices.Clone(messages), func(m *story.Step) bool { return !m.Travels() })
	if !slices.ContainsFunc(messages, func(m *story.Step) bool { return c.redundancyOf(m) != "" }) {
		return nil
	}
	if labels := c.labelsBy(x, messages, receiverOf, c.words.Word("to ", "→ ")); labels != nil {
		return labels
	}
	if labels := c.labelsBy(x, messages, senderOf, c.words.Word("from ", "← ")); labels != nil {
		return labels
	}
	return []string{c.words.Word("redundancy varies", "?/n")}
}

// labelsBy labels the nodes at one end of some messages. It returns nil unless each node has a single label,
// which counts only messages of that node.
func (c *canvas) labelsBy(x *exchange, messages []*story.Step, end func(*story.Step) string, prefix string) []string {
	labelOf, senders := map[string]string{}, c.nodesAmong(x.messages, senderOf)
	for _, m := range messages {
		label := c.redundancyOf(m)
		isForeign := func(other *story.Step) bool { return end(other) != end(m) }
		if label != "" && slices.ContainsFunc(m.Message().Redundancy.Group, isForeign) {
			return nil
		}
		if label != "" && x.toSelf && x.receives(end(m)) && slices.Contains(senders, end(m)) {
			label = c.words.RedundancyOfOthers(m)
		}
		if known, ok := labelOf[end(m)]; ok && known != label {
			return nil
		}
		labelOf[end(m)] = label
	}
	var texts []string
	nodesWith, nodes := map[string][]string{}, c.nodesAmong(messages, end)
	for _, node := range nodes {
		label := labelOf[node]
		if label != "" && nodesWith[label] == nil {
			texts = append(texts, label)
		}
		nodesWith[label] = append(nodesWith[label], node)
	}
	all := c.nodesAmong(x.messages, end)
	for i, label := range texts {
		switch with := nodesWith[label]; {
		case len(all) == 1:
		case len(with) == len(all):
			texts[i] = prefix + c.words.Word("each", "*") + ": " + label
		default:
			texts[i] = prefix + c.names(with) + ": " + label
		}
	}
	return texts
}
