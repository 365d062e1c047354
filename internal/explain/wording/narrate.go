package wording

import (
	"slices"
	"strings"

	"molly/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/explain/facts"
	"molly/internal/explain/story"
)

// Phrase is a part of the text about a [story.Moment].
type Phrase struct {
	Text     string
	Step     *story.Step   // nil for the tuples that the steps read
	Received []*story.Step // the messages whose receipt it describes
	Faults   []failure.Fault
	Claims   []story.Claim // the tuples that it states to be present or absent
	Effects  []story.Claim // those that it attributes to its faults

	object string // the tuple that Text is about, if other phrases can share the rest of it
}

// Join returns the texts of some phrases. Neighbors that differ only in their tuples share one.
func Join(phrases []Phrase) (texts []string) {
	for len(phrases) > 0 {
		verb, rest, found := strings.Cut(phrases[0].Text, phrases[0].object)
		objects := []string{phrases[0].object}
		for _, p := range phrases[1:] {
			if !found || p.object == "" || objects[0] == "" || p.Text != verb+p.object+rest || strings.HasPrefix(rest, ",") {
				break
			}
			objects = append(objects, p.object)
		}
		if len(objects) > 1 {
			rest = strings.Replace(rest, "which has no effect", "which have no effect", 1)
		}
		texts, phrases = append(texts, verb+numeral.And(objects)+rest), phrases[len(objects):]
	}
	return texts
}

// narrator writes the phrases of moments.
type narrator struct {
	prose   Prose
	shown   map[*story.Step]bool // the steps of all moments
	effect  story.Claim          // the last effect of a fault that the text has
	moment  *story.Moment
	phrases []Phrase
}

// Phrases describes each of some moments.
func (p Prose) Phrases(moments []*story.Moment) (list [][]Phrase) {
	n := &narrator{prose: p, shown: map[*story.Step]bool{}}
	for _, m := range moments {
		for _, s := range m.Steps {
			n.shown[s] = true
		}
	}
	for _, m := range moments {
		list = append(list, n.narrate(m))
	}
	return list
}

func (n *narrator) add(p Phrase) { n.phrases = append(n.phrases, p) }

// narrate describes what triggers a node, then what it reads, then what it does. A node still acts
// in the round of its crash, or of a pause that holds its messages.
func (n *narrator) narrate(m *story.Moment) []Phrase {
	n.moment, n.phrases = m, nil
	var triggers, ignored, actions, last []*story.Step
	for _, s := range m.Steps {
		ignores := func(other *story.Step) bool { return other.Ignored && other.Trigger == s }
		switch {
		case s.Kind == story.Handle && !s.IsNotable() && slices.ContainsFunc(m.Steps, ignores):
		case s.Kind == story.Handle && slices.Contains(m.Received, s.Trigger): // see mergeReceived
			actions = append(actions, s)
		case s.Kind == story.Fault && (s.Faults[0].Kind == failure.Crash || s.Faults[0].Unsent):
			last = append(last, s)
		case m.IsTrigger(s):
			triggers = append(triggers, s)
		case s.Ignored:
			ignored = append(ignored, s)
		default:
			actions = append(actions, s)
		}
	}
	if m.Restarts {
		n.add(Phrase{Text: "restarts"})
	}
	n.act(triggers)
	n.receipts()
	n.act(ignored)
	n.backlog()
	n.reads()
	n.act(actions)
	n.act(last)
	return n.phrases
}

// reads names the state that the steps read, unless their own text implies it.
func (n *narrator) reads() {
	var p Phrase
	var texts [2][]string
	for _, c := range n.prose.Background(n.moment) {
		p.Claims = append(p.Claims, c)
		if c.Holds {
			texts[0] = append(texts[0], n.prose.tuple(c.Fact, n.moment.Node))
		} else {
			texts[1] = append(texts[1], "no "+n.prose.tuple(c.Fact, n.moment.Node))
		}
	}
	if p.Claims != nil {
		p.Text = "has " + numeral.And(slices.Concat(texts[:]...))
		n.add(p)
	}
}

func (n *narrator) act(steps []*story.Step) {
	for _, group := range n.prose.broadcasts(steps) {
		s := group[0]
		if n.mergeReceived(s) {
			continue
		}
		p := Phrase{Step: s, Claims: s.Claims()}
		p.Text, p.object = n.describe(group)
		if s.Ignored && s.Trigger.Kind == story.Message {
			p.Received = []*story.Step{s.Trigger}
		}
		for i, g := range n.prose.Index.Tests(s) {
			p.Text += [...]string{" because ", " and "}[min(i, 1)] + g.Source() + assignment(g)
		}
		if s.Kind == story.Message {
			for _, m := range group {
				if n.prose.fate(m) == "" { // the choice to send it
					p.Faults = append(p.Faults, m.Faults...)
				} else if !m.DiesWithSender() {
					p.object = "" // the next phrase is about this message alone
				}
			}
			n.add(p)
			n.fates(group)
			continue
		}
		if s.Kind == story.Fault {
			p.Faults = s.Faults
			if slices.ContainsFunc(n.moment.Steps, (*story.Step).DiesWithSender) && s.Faults[0].Kind == failure.Crash {
				p.Text += " before its messages leave"
			}
			n.addEffect(&p, group)
		}
		n.add(p)
		if s.Underway != nil {
			n.add(Phrase{Text: n.prose.underway(s.Underway)})
		}
	}
}

// describe returns the text of some steps, and the tuple that it is about.
func (n *narrator) describe(group []*story.Step) (text, object string) {
	s, noting := group[0], n.prose
	var tuples []string
	noting.Format = func(f datalog.Fact, node string) string {
		tuples = append(tuples, n.prose.tuple(f, node))
		return tuples[len(tuples)-1]
	}
	text = noting.action(group)
	if len(tuples) == 1 || s.Kind == story.Refusal && len(tuples) > 0 {
		object = tuples[0]
	}
	return text, object
}

// mergeReceived lets the receipt of a message stand for a step that only states that its node has it.
func (n *narrator) mergeReceived(s *story.Step) bool {
	for i, p := range n.phrases {
		has := func(m *story.Step) bool { return facts.Covers(m.Tuple, s.Tuple) }
		if (s.Kind == story.Gain && s.Old == nil || s.Kind == story.Handle) && slices.ContainsFunc(p.Received, has) {
			n.phrases[i].Claims = append(p.Claims, s.Claims()...)
			return true
		}
	}
	return false
}
