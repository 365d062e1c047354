package story

import (
	"cmp"
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/failure"
)

// Moment is what one node does in one round.
type Moment struct {
	Node    string
	Time    int
	Steps   []*Step
	Phrases []Phrase
}

// Phrase is a part of the text about a [Moment].
type Phrase struct {
	Text     string
	Step     *Step   // nil for the tuples that the steps read
	Received []*Step // the messages whose receipt it describes
	Faults   []failure.Fault
	Claims   []Claim // the tuples that it states to be present or absent
	Effects  []Claim // those that it attributes to its faults
}

// narrator writes the moments of some steps in time order.
type narrator struct {
	Prose
	shown     map[*Step]bool
	explained map[datalog.Position]bool // the comparisons that the text has
	effect    Claim                     // the last effect of a fault that the text has
	moment    *Moment
}

// Moments describes some of the story's steps, which must be in the story's order.
func (p Prose) Moments(steps []*Step) (list []Moment) {
	n := &narrator{Prose: p, shown: map[*Step]bool{}, explained: map[datalog.Position]bool{}}
	steps = slices.Clone(steps)
	slices.SortStableFunc(steps, func(a, b *Step) int { return cmp.Or(a.Time-b.Time, cmp.Compare(a.Node, b.Node)) })
	for _, s := range steps {
		n.shown[s] = true
		if last := len(list) - 1; last < 0 || list[last].Time != s.Time || list[last].Node != s.Node {
			list = append(list, Moment{Node: s.Node, Time: s.Time})
		}
		list[len(list)-1].Steps = append(list[len(list)-1].Steps, s)
	}
	for i := range list {
		n.moment = &list[i]
		n.narrate()
	}
	return list
}

func (n *narrator) add(p Phrase) { n.moment.Phrases = append(n.moment.Phrases, p) }

// narrate describes what triggers a node, then what it reads, then what it does. A node still acts
// in the round of its crash, or of a pause that holds its messages.
func (n *narrator) narrate() {
	var triggers, actions, last []*Step
	for _, s := range n.moment.Steps {
		switch {
		case s.Kind == Fault && (s.Faults[0].Kind == failure.Crash || s.Faults[0].Unsent):
			last = append(last, s)
		case s.Kind == Fault, s.Kind == Input, s.Kind == Timeout, s.ErasedBy() != nil:
			triggers = append(triggers, s)
		default:
			actions = append(actions, s)
		}
	}
	n.act(triggers)
	n.receipts(actions)
	n.act(actions)
	n.act(last)
}

func (n *narrator) act(steps []*Step) {
	for _, group := range n.broadcasts(steps) {
		s := group[0]
		if slices.ContainsFunc(n.moment.Phrases, func(p Phrase) bool { return s.holdsOneOf(p.Received) }) {
			continue
		}
		tests := n.tests(s)
		n.premises(s, tests)
		p := Phrase{Text: n.action(group), Step: s, Claims: s.claims()}
		for i, g := range tests {
			p.Text += [...]string{" because ", " and "}[min(i, 1)] + g.source() + g.values()
		}
		if s.Period > 0 {
			p.Text += " (loop: " + s.every() + ")"
		}
		if s.Kind == Message {
			for _, m := range group {
				if n.fate(m) == "" { // the choice to send it
					p.Faults = append(p.Faults, m.Faults...)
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
	}
}

// holdsOneOf reports whether a step only states that its node has one of some messages.
func (s *Step) holdsOneOf(messages []*Step) bool {
	return s.Kind == Gain && slices.ContainsFunc(messages, func(m *Step) bool { return covers(m.Tuple, s.Tuple) })
}

// claims returns the tuples whose presence or absence the description of a step states.
func (s *Step) claims() (list []Claim) {
	if s.IsChange() || s.Kind == Still || s.Kind == Handle {
		list = append(list, Claim{Fact: s.Tuple, Holds: s.Kind != Loss})
	}
	for _, g := range s.guards() {
		if g.Kind != datalog.Comparison {
			list = append(list, Claim{Fact: g.Tuple, Holds: g.Kind == datalog.Negative})
		}
	}
	return list
}

func (s *Step) guards() []*Guard {
	if s.Guard == nil {
		return nil
	}
	return append([]*Guard{s.Guard}, s.Others...)
}

// tests returns the comparisons that let a node take a step of the conflict, or prepare a message.
// The text has each one once.
func (n *narrator) tests(s *Step) (list []*Guard) {
	if s.reads == nil || !(s.Conflict && s.Kind == Gain) && s.Kind != Prepare {
		return nil
	}
	for _, f := range s.reads.firings {
		b := f.bindings[0]
		for i, l := range b.rule.Body {
			if l.Kind != datalog.Comparison || n.explained[l.Pos] || n.teller.isTrivial(b, i) {
				continue
			}
			g := n.teller.guard(b, i)
			if !slices.ContainsFunc(list, func(known *Guard) bool { return known.source() == g.source() }) {
				list = append(list, g)
			}
			n.explained[l.Pos] = true
		}
	}
	return list
}

// premises names the state and the configuration that a step compares, or by which it keeps a tuple.
func (n *narrator) premises(s *Step, tests []*Guard) {
	t := n.teller
	var read []eval.FactID
	for _, g := range slices.Concat(s.guards(), tests) {
		read = append(read, g.operands...)
	}
	if s.Kind == Still && s.Trigger != nil {
		for _, f := range s.reads.firings {
			read = append(read, f.bindings[0].premises...)
		}
	}
	var p Phrase
	var list []datalog.Fact
	for _, f := range read {
		fact := t.run.Fact(f)
		r := fact.Relation
		state := t.isSource(r) && (t.stored[r] || t.constant[r]) && !t.sent[r] && !t.program.BuiltIn(r)
		known := covers(s.Tuple, fact) || n.states(fact) || slices.ContainsFunc(list, fact.Equal)
		if state && t.nodeOf(fact) == s.Node && !known {
			list = append(list, fact)
			p.Claims = append(p.Claims, Claim{Fact: fact, Holds: true})
		}
	}
	if list != nil {
		p.Text = "has " + n.tuples(list, s.Node)
		n.add(p)
	}
}

// states reports whether the text about the moment has a tuple already.
func (n *narrator) states(f datalog.Fact) bool {
	return slices.ContainsFunc(n.moment.Phrases, func(p Phrase) bool {
		return slices.ContainsFunc(p.Claims, func(c Claim) bool { return c.Holds && c.Equal(f) })
	})
}
