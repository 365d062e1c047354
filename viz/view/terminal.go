package view

import (
	"fmt"
	"slices"
	"strings"

	"molly/eval"
	"molly/internal/base/numeral"
	"molly/provenance"
	"molly/viz"
)

// size limits the lines and nodes of a text diagram.
type size struct{ lines, nodes int }

// Terminal draws a violating run as text ([viz.SpaceTime]), in at most 24 lines and with at most 10
// nodes if possible. With more nodes, it draws those that faults affect and, if there is room,
// those in the reason. If the diagram is too tall, it omits first long idle intervals, then
// irrelevant messages, then messages that arrive normally. It never omits a lost, delayed or
// duplicated message, or a node event. without describes the omissions.
func Terminal(run *eval.Run, reason *provenance.Graph) (text, without string) {
	return terminal(run, reason, size{24, 10})
}

func terminal(run *eval.Run, reason *provenance.Graph, limit size) (text, without string) {
	t := terminalTrace(run, reason)
	if len(t.Nodes) > limit.nodes {
		t.Nodes = readable(t, limit.nodes)
		drawn := func(m viz.Message) bool { return slices.Contains(t.Nodes, m.From) && slices.Contains(t.Nodes, m.To) }
		t.Messages = slices.DeleteFunc(t.Messages, func(m viz.Message) bool { return !drawn(m) })
		without = fmt.Sprintf("only %s of %d", numeral.Count(len(t.Nodes), "node"), len(run.Nodes()))
	}
	fits := func() bool {
		text = viz.SpaceTime(t)
		return strings.Count(text, "\n") <= limit.lines
	}
	for _, t.Quiet = range []int{0, 2} {
		if (t.Quiet > 0 || t.Last <= limit.lines) && fits() {
			return text, without
		}
	}
	if without != "" {
		without += ", and "
	}
	t.Messages = slices.DeleteFunc(t.Messages, func(m viz.Message) bool { return m.Faint })
	if fits() {
		return text, without + "only messages relevant to the violation"
	}
	if slices.ContainsFunc(t.Messages, changed) {
		t.Messages = slices.DeleteFunc(t.Messages, func(m viz.Message) bool { return !changed(m) })
		words := "only messages that were lost"
		if slices.ContainsFunc(t.Messages, func(m viz.Message) bool { return !m.Lost }) {
			words += ", delayed or duplicated"
		}
		return viz.SpaceTime(t), without + words
	}
	all := len(t.Messages)
	for len(t.Messages) > 0 && !fits() {
		first := t.Messages[0].Sent
		t.Messages = slices.DeleteFunc(t.Messages, func(m viz.Message) bool { return m.Sent == first })
	}
	return viz.SpaceTime(t), without + fmt.Sprintf("only the last %d of %d messages relevant to the violation", len(t.Messages), all)
}

// changed reports whether a message is lost, delayed or a duplicate.
func changed(m viz.Message) bool { return m.Lost || m.Late > 0 || m.Copy }

// readable selects at most limit nodes, or all that faults affect if those are more.
func readable(t viz.Trace, limit int) []string {
	hit := affectedNodes(t)
	matter := slices.DeleteFunc(slices.Clone(t.Nodes), func(n string) bool {
		return !slices.Contains(hit, n) && !slices.ContainsFunc(t.Messages, func(m viz.Message) bool { return !m.Faint && (m.From == n || m.To == n) })
	})
	switch {
	case 0 < len(matter) && len(matter) <= limit:
		return matter
	case len(hit) > 0:
		return hit
	case len(matter) > 0:
		return matter[:limit]
	}
	return t.Nodes[:limit]
}

// affectedNodes lists the nodes that have a crash, an outage or an input, or are an endpoint of a lost,
// delayed or duplicated message.
func affectedNodes(t viz.Trace) []string {
	hit := map[string]bool{}
	for _, c := range t.Crashes {
		hit[c.Node] = true
	}
	for _, o := range t.Outages {
		hit[o.Node] = true
	}
	for _, in := range t.Inputs {
		hit[in.Node] = true
	}
	for _, m := range t.Messages {
		if changed(m) {
			hit[m.From], hit[m.To] = true, true
		}
	}
	return slices.DeleteFunc(slices.Clone(t.Nodes), func(n string) bool { return !hit[n] })
}

// terminalTrace converts a run for a text diagram. It omits self-messages and messages sent after a
// crash. Messages that arrive normally and are not in the reason are faint.
func terminalTrace(run *eval.Run, reason *provenance.Graph) viz.Trace {
	matters, nodes := messagesOf(reason), run.Nodes()
	t := viz.Trace{Nodes: nodes, First: 1, Last: run.EOT()}
	words{}.addNodeEvents(&t, run)
	for _, m := range run.Messages() {
		if !isNode(nodes, m.From) || !isNode(nodes, m.To) || m.From == m.To {
			continue
		}
		if at, crashes := run.Scenario.CrashTime(m.From.Text()); crashes && at < m.Sent {
			continue
		}
		for _, d := range run.Deliveries(m) {
			drawn := words{}.delivered(viz.Message{Label: run.Program().SourceName(m.Relation), From: m.From.Text(), To: m.To.Text(), Sent: m.Sent}, d)
			drawn.Faint = reason != nil && !changed(drawn) && !matters[keyOf(m)]
			t.Messages = append(t.Messages, drawn)
		}
	}
	return t
}
