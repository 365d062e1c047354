package story

import (
	"slices"
	"strings"

	"molly/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
)

// Phrase is a part of the text about a [Moment].
type Phrase struct {
	Text     string
	Step     *Step   // nil for the tuples that the steps read
	Received []*Step // the messages whose receipt it describes
	Faults   []failure.Fault
	Claims   []Claim // the tuples that it states to be present or absent
	Effects  []Claim // those that it attributes to its faults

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
	shown   map[*Step]bool // the steps of all moments
	effect  Claim          // the last effect of a fault that the text has
	moment  *Moment
	phrases []Phrase
	// bare leaves out the comparisons of the conflict, so that equal steps have equal texts.
	bare bool
}

// Phrases describes each of some moments.
func (p Prose) Phrases(moments []*Moment) (list [][]Phrase) {
	n := &narrator{prose: p, shown: map[*Step]bool{}}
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
func (n *narrator) narrate(m *Moment) []Phrase {
	n.moment, n.phrases = m, nil
	var triggers, ignored, actions, last []*Step
	for _, s := range m.Steps {
		ignores := func(other *Step) bool { return other.Ignored && other.Trigger == s }
		switch {
		case s.Kind == Handle && !s.isNotable() && slices.ContainsFunc(m.Steps, ignores):
		case s.Kind == Handle && slices.Contains(m.Received, s.Trigger): // see mergeReceived
			actions = append(actions, s)
		case s.Kind == Fault && (s.Faults[0].Kind == failure.Crash || s.Faults[0].Unsent):
			last = append(last, s)
		case s.Kind == Fault, s.Kind == Input, s.Kind == Timeout, s.Kind == Handle, s.ErasedBy() != nil,
			s.defaulted && m.Restarts:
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
	n.reads(slices.Concat(ignored, actions))
	n.act(actions)
	n.act(last)
	return n.phrases
}

// reads names the state that some steps read, unless their own text implies it.
func (n *narrator) reads(steps []*Step) {
	var p Phrase
	var texts [2][]string
	for _, c := range n.prose.Reads(n.moment, steps) {
		if slices.ContainsFunc(n.moment.Steps, func(s *Step) bool { return s.implies(c) }) {
			continue
		}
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

// implies reports whether the description of a step tells that its node has or lacks a tuple.
func (s *Step) implies(read Claim) bool {
	if !read.Holds && s.Kind == Gain && covers(read.Fact, s.Tuple) && s.Old == nil {
		return true
	}
	if read.Holds && (s.IsChange() || s.Kind == Still) {
		return covers(read.Fact, s.Tuple) || s.Old != nil && covers(read.Fact, *s.Old)
	}
	return slices.ContainsFunc(s.claims(), func(c Claim) bool { return c.Holds == read.Holds && c.Equal(read.Fact) })
}

func (n *narrator) act(steps []*Step) {
	for _, group := range n.prose.broadcasts(steps) {
		s := group[0]
		if n.mergeReceived(s) {
			continue
		}
		p := Phrase{Step: s, Claims: s.claims()}
		p.Text, p.object = n.describe(group)
		if s.Ignored && s.Trigger.Kind == Message {
			p.Received = []*Step{s.Trigger}
		}
		for i, g := range n.prose.teller.tests(s) {
			if !n.bare {
				p.Text += [...]string{" because ", " and "}[min(i, 1)] + g.source() + g.values()
			}
		}
		if s.Kind == Message {
			for _, m := range group {
				if n.prose.fate(m) == "" { // the choice to send it
					p.Faults = append(p.Faults, m.Faults...)
				} else if !m.diesWithSender() {
					p.object = "" // the next phrase is about this message alone
				}
			}
			n.add(p)
			n.fates(group)
			continue
		}
		if s.Kind == Fault {
			p.Faults = s.Faults
			if slices.ContainsFunc(n.moment.Steps, (*Step).diesWithSender) && s.Faults[0].Kind == failure.Crash {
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
func (n *narrator) describe(group []*Step) (text, object string) {
	s, noting := group[0], n.prose
	var tuples []string
	noting.Format = func(f datalog.Fact, node string) string {
		tuples = append(tuples, n.prose.tuple(f, node))
		return tuples[len(tuples)-1]
	}
	text = noting.action(group)
	if len(tuples) == 1 || s.Kind == Refusal && len(tuples) > 0 {
		object = tuples[0]
	}
	return text, object
}

// mergeReceived lets the receipt of a message stand for a step that only states that its node has it.
func (n *narrator) mergeReceived(s *Step) bool {
	for i, p := range n.phrases {
		has := func(m *Step) bool { return covers(m.Tuple, s.Tuple) }
		if (s.Kind == Gain && s.Old == nil || s.Kind == Handle) && slices.ContainsFunc(p.Received, has) {
			n.phrases[i].Claims = append(p.Claims, s.claims()...)
			return true
		}
	}
	return false
}

// claims returns the tuples whose presence or absence the description of a step states.
func (s *Step) claims() (list []Claim) {
	if s.IsChange() || s.Kind == Still || s.Kind == Handle {
		list = append(list, Claim{Fact: s.Tuple, Holds: s.Kind != Loss})
	}
	if s.Old != nil {
		list = append(list, Claim{Fact: at(*s.Old, s.Tuple.Time)})
	}
	for _, g := range s.guards() {
		if g.Kind != datalog.Comparison && g.Option == nil {
			list = append(list, Claim{Fact: g.Tuple, Holds: g.Kind == datalog.Negative})
		}
	}
	return list
}

// tests returns the comparisons that let a node take a step of the conflict, or prepare a message.
func (t *teller) tests(s *Step) (list []*Guard) {
	if !(s.Conflict && s.Kind == Gain) && s.Kind != Prepare {
		return nil
	}
	for _, f := range t.readsOf(s).firings {
		b := f.bindings[0]
		for i, l := range b.rule.Body {
			if l.Kind != datalog.Comparison || t.isTrivial(b, i) {
				continue
			}
			g := t.guard(b, i)
			if !slices.ContainsFunc(list, func(known *Guard) bool { return known.source() == g.source() }) {
				list = append(list, g)
			}
		}
	}
	return list
}

// isNotable reports whether a step is a Handle that says more than that a message is read.
func (s *Step) isNotable() bool { return s.Kind == Handle && (s.Before != nil || s.Faults != nil) }
