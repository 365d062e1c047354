package outline

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/failure"
	"molly/internal/explain/story"
	"molly/internal/explain/wording"
	"molly/internal/facts"
)

// Words writes the parts of an outline. Each method returns "" if its part is empty.
type Words struct {
	*Outline
	labels wording.Labeler
}

// Words returns the words of an outline with the labels and the language of a figure.
func (o *Outline) Words(labels wording.Labeler) Words {
	labels.Story = o.Story
	labels.Charted = true
	labels.Project(slices.Concat(o.Steps(), o.Start, o.Lost))
	return Words{o, labels}
}

// abridge leaves out most steps of each batch, as the cause does. The views of a batch end together.
func (w *Words) abridge(steps []*story.Step) []*story.Step {
	return w.labels.AbridgeBy(steps, w.until)
}

// Action writes what a node does in a milestone, and when its views end.
func (w Words) Action(m *Milestone) string {
	own := filter(m.Steps, func(s *story.Step) bool { return s.Node == m.Nodes[0] })
	own = w.abridge(own)
	var parts []string
	for len(own) > 0 {
		s, n := own[0], 1
		for n < len(own) && w.sharesLabel(s, own[n]) {
			n++
		}
		parts = appendNew(parts, w.action(own[:n])+w.until(s))
		own = own[n:]
	}
	for _, pattern := range m.Missing {
		parts = append(parts, w.labels.Word("no\u00a0", "¬")+w.labels.Tuple(pattern, m.Nodes[0]))
	}
	return cmp.Or(wording.JoinLabels(parts), w.labels.Word("omits a step", "ø"))
}

// sharesLabel reports whether two steps are changes that can be written as a set.
func (w Words) sharesLabel(a, b *story.Step) bool {
	_, isOperation := w.operations[a]
	sameRelation := a.IsChange() && b.IsChange() && a.Tuple.Relation == b.Tuple.Relation
	if w.Story.Index.Forgets(a) || w.Story.Index.Forgets(b) {
		return w.Story.Index.Forgets(a) == w.Story.Index.Forgets(b)
	}
	return sameRelation && !isOperation && w.Until[a] == w.Until[b]
}

func (w Words) action(group []*story.Step) string {
	s, l := group[0], w.labels
	op, isOperation := w.operations[s]
	switch {
	case isOperation && op.result == nil:
		return l.Word("calls ", "") + l.Call(op.Operation) + l.More(s)
	case isOperation:
		return l.Return(op.Operation, *op.result) + l.More(s)
	case w.Story.Stuck != nil && s.Refusal().Ignored && s.Guard != nil: // the row cites the message
		return l.Word("ignored: ", "ø: ") + l.Guard(s.Guard, s.Node) + l.More(s)
	case s.Kind == story.Refusal:
		return l.Label(s)
	case s.IsChange():
		return l.Changes(group)
	case s.Kind == story.Message && !(isInput(s) && s.To == s.Node):
		text := l.Word("sends ", "→ ") + w.event(s)
		if s.Message().Delivery.Lost {
			text += " (" + l.Word("lost to ", "× ") + l.Name(s.To) + ")"
		}
		return text
	case Stops(s) && s.Faults[0].Until > 0:
		return l.Label(s) + l.Word(fmt.Sprint(" until\u00a0", s.Faults[0].Until), "")
	case Stops(s) && s.Faults[0].Kind == failure.Crash && w.actsAfterCrash(s.Node):
		return l.Label(s) + l.Word(" (still computes, but cannot send)", "")
	}
	return w.event(s)
}

// actsAfterCrash reports whether a crashed node has a milestone, which would seem impossible.
func (w Words) actsAfterCrash(node string) bool {
	return slices.ContainsFunc(w.Milestones, func(m *Milestone) bool {
		return slices.Contains(m.Nodes, node) && w.Story.Index.CrashedBefore(node, m.Time)
	})
}

func (w Words) event(s *story.Step) string {
	if s.Kind == story.Message {
		return w.labels.Payload(s.Tuple) + w.labels.More(s)
	}
	return w.labels.Label(s) + w.labels.More(s)
}

// until writes the end of a view, unless it is an event of one round.
func (w Words) until(s *story.Step) string {
	end := w.Until[s]
	if end == 0 || (end == s.Tuple.Time+1 && w.Story.Index.IsMomentary(s.Tuple.Relation)) {
		return ""
	}
	return fmt.Sprint(w.labels.Word(" until\u00a0", " …\u00a0"), end)
}

// Messages writes the messages of a milestone. If arrows show their senders, it names those only to
// tell the messages apart, and it omits values that the box of the milestone has.
func (w Words) Messages(m *Milestone, hasArrows bool) string {
	var payloads listing
	var timings []string
	named := w.abridge(m.Messages)
	// The senders with a time come first, so that none seems to cover the whole list.
	timed := filter(named, func(s *story.Step) bool { return w.timing(s, m) != "" })
	for _, s := range named {
		timings = appendNew(timings, w.timing(s, m))
	}
	shared := ""
	if len(timings) == 1 {
		shared = timings[0]
	}
	for _, s := range appendNew(timed, named...) {
		payloads.add(w.event(s), w.labels.Name(s.Node)+strings.TrimSuffix(w.timing(s, m), shared))
	}
	fromItself := func(s *story.Step) bool { return s.Node == s.To && len(m.Nodes) == 1 }
	isUniform := len(payloads.keys) == 1 && len(timings) == 1
	if hasArrows && isUniform && !slices.ContainsFunc(m.Messages, fromItself) {
		repeats := func(change *story.Step) bool { return change.IsChange() && w.labels.Repeats(named[0], change) }
		if w.labels.More(named[0]) == "" && slices.ContainsFunc(m.Steps, repeats) {
			return w.labels.Relation(named[0].Tuple.Relation) + timings[0]
		}
		return payloads.keys[0] + timings[0]
	}
	return payloads.join(w.labels.Word(" from\u00a0", " ←\u00a0"), w.labels.Word(" and ", "; ")) + shared
}

// Arrows returns the messages of a milestone that a figure draws. Those of a batch would coincide.
func (w Words) Arrows(m *Milestone) []*story.Step {
	return w.abridge(slices.Concat(m.Messages, m.Lost))
}

// timing writes when a message was sent, unless it arrives on time in the round of its effect, and reports
// the state that the earlier rows show.
func (w Words) timing(s *story.Step, effect *Milestone) string {
	sent := fmt.Sprint(w.labels.Word("sent\u00a0at\u00a0", "@"), s.Time)
	isOutdated := s.Node != s.To && w.precedesWrite(s)
	if isOutdated {
		sent += w.labels.Word(", before the write", "")
	}
	switch {
	case s.Message().Delivery.Copy:
		return " (" + w.labels.Word("duplicate, ", "+") + sent + ")"
	case s.Late():
		return " (" + w.labels.Word("late, ", "") + sent + ")"
	case isOutdated, s.Node != s.To && s.Message().Arrives != effect.Time:
		return " (" + sent + ")"
	}
	return ""
}

// precedesWrite reports whether a milestone replaces a tuple that a message reads, in the round of sending and on
// another message or input. The row of that write lies above the arrow.
func (w Words) precedesWrite(message *story.Step) bool {
	reads := func(test func(*story.Step) bool) bool {
		return slices.ContainsFunc(w.Story.Basis(message), func(c story.Cause) bool { return test(c.Step) })
	}
	return slices.ContainsFunc(stepsOf(w.Milestones), func(write *story.Step) bool {
		old := write.Change().Old
		if write.Kind != story.Gain || old == nil || write.Node != message.Node || write.Time != message.Time {
			return false
		}
		events := filter(w.Story.Basis(write), func(c story.Cause) bool { return isReceipt(c.Step) || isInput(c.Step) })
		isOther := func(c story.Cause) bool { return !reads(func(s *story.Step) bool { return s == c.Step }) }
		isOld := func(s *story.Step) bool { return s.Kind == story.Gain && facts.Covers(*old, s.Tuple) }
		return len(events) > 0 && every(events, isOther) && reads(isOld)
	})
}

// Context writes the inputs of a milestone, and the other state that it reads.
func (w Words) Context(m *Milestone) string {
	if m.Kind == Wait {
		return w.holdings(m.Steps[0])
	}
	var inputs listing
	for _, s := range w.abridge(m.Inputs) {
		text := w.event(s)
		if isChoice(s) {
			text = w.labels.Choice(s) + w.labels.More(s)
		}
		if s.Node != "" && !slices.Equal(m.Nodes, []string{s.Node}) {
			text = w.labels.Name(s.Node) + w.labels.Word("'s ", ": ") + text
		}
		inputs.add(text, fmt.Sprint(s.Time))
	}
	text := inputs.join(w.labels.Word(" at\u00a0", "\u00a0@"), ", ")
	if every(m.Inputs, func(s *story.Step) bool { return s.Time == m.Time }) {
		text = strings.Join(inputs.keys, ", ")
	}
	return joinClauses(prefixed(w.labels.Word("after ", "» "), text), w.reads(m))
}

func (w Words) reads(m *Milestone) string {
	var tuples []string
	for _, s := range w.abridge(m.Reads) {
		tuples = appendNew(tuples, w.labels.Tuple(s.Tuple, m.Nodes[0])+w.labels.More(s))
	}
	return prefixed(w.labels.Word("has ", ""), strings.Join(tuples, ", "))
}

// Initially writes the first tuples of the vocabulary, except for declared defaults.
func (w Words) Initially() string {
	var tuples listing
	given := filter(w.Start, func(s *story.Step) bool { return !s.Change().Defaulted })
	for _, s := range w.abridge(given) {
		tuples.add(w.labels.Stored(s.Tuple, s.Node)+w.labels.More(s), w.labels.Name(s.Node)+w.until(s))
	}
	return prefixed(w.labels.Word("Initially ", "1: "), tuples.join(w.labels.Word(" at ", " @ "), "; "))
}

// LostMessages writes the label of one of [Outline.LostRows].
func (w Words) LostMessages(row *Milestone) string { return w.event(row.Lost[0]) }

// Losses writes the lost and the delayed messages that no milestone has, with the rounds of sending. Unless
// all are wanted, it leaves out those of [Outline.LostRows].
func (w Words) Losses(all bool) string {
	var lost, delayed listing
	for _, s := range w.abridge(filter(w.Lost, func(s *story.Step) bool { return all || !w.drawsLoss(s) })) {
		list, l := &delayed, w.labels
		if s.Message().Delivery.Lost || s.Message().Unread {
			list = &lost
		}
		list.add(w.messageName(s)+" "+l.Name(s.Node)+"→"+l.Name(s.To), fmt.Sprint(s.Time))
	}
	at := w.labels.Word(" at\u00a0", "\u00a0@")
	return joinClauses(
		prefixed(w.labels.Word("Lost: ", "× "), lost.join(at, "; ")),
		prefixed(w.labels.Word("Delayed: ", "… "), delayed.join(at, "; ")))
}

// messageName writes a message without its values, unless it has a template or its link has another
// one of its relation in that round.
func (w Words) messageName(s *story.Step) string {
	r := s.Tuple.Relation
	_, hasTemplate := w.labels.Templates[w.Story.Index.Program.SourceName(r)]
	isSibling := func(m *story.Step) bool {
		together := m.Node == s.Node && m.To == s.To && m.Time == s.Time
		return together && m.Tuple.Relation == r && !alike(m.Tuple, s.Tuple) && !slices.Contains(w.Lost, m)
	}
	if hasTemplate || slices.ContainsFunc(w.Story.Index.Messages, isSibling) {
		return w.event(s)
	}
	return w.labels.Relation(r)
}

// listing groups texts under keys, in the order of their first occurrence.
type listing struct {
	keys  []string
	items map[string][]string
}

func (l *listing) add(key, item string) {
	if l.items == nil {
		l.items = map[string][]string{}
	}
	l.keys = appendNew(l.keys, key)
	l.items[key] = appendNew(l.items[key], item)
}

func (l *listing) join(preposition, separator string) string {
	var parts []string
	for _, key := range l.keys {
		parts = append(parts, key+prefixed(preposition, strings.Join(l.items[key], ", ")))
	}
	return strings.Join(parts, separator)
}

func prefixed(prefix, text string) string {
	if text == "" {
		return ""
	}
	return prefix + text
}

func joinClauses(clauses ...string) string {
	return strings.Join(filter(clauses, func(c string) bool { return c != "" }), "; ")
}
