package story

import (
	"cmp"
	"fmt"
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/numeral"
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
		case s.Kind == Fault, s.Kind == Input, s.ErasedBy() != nil:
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
		if state && t.nodeOf(fact) == s.Node && !covers(s.Tuple, fact) && !n.states(fact) && !slices.ContainsFunc(list, fact.Equal) {
			list, p.Claims = append(list, fact), append(p.Claims, Claim{Fact: fact, Holds: true})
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
		if !slices.ContainsFunc(group, n.needsArguments) {
			text = n.name(m.Tuple.Relation)
		} else if len(senders) > 1 && slices.ContainsFunc(group, func(other *Step) bool { return !covers(m.Tuple, other.Tuple) }) {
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

// diesWithSender reports whether a step is a message that its sender's crash loses.
func (s *Step) diesWithSender() bool {
	f := s.Delivery.Taken
	return s.Kind == Message && s.Delivery.Lost && f.Kind == failure.Crash && f.Node == s.Node && f.Time == s.Time
}

// fates describes what the faults do to the messages of a broadcast.
func (n *narrator) fates(broadcast []*Step) {
	var groups [][]*Step
	for _, m := range broadcast {
		i := slices.IndexFunc(groups, func(g []*Step) bool { return n.fate(g[0]) == n.fate(m) })
		if i >= 0 {
			groups[i] = append(groups[i], m)
		} else if n.fate(m) != "" && !m.diesWithSender() {
			groups = append(groups, []*Step{m})
		}
	}
	for _, group := range groups {
		p := Phrase{Text: "the message is ", Step: group[0]}
		if to := receivers(group); len(to) > 1 {
			p.Text = "the messages to " + numeral.And(to) + " are "
		} else if len(receivers(broadcast)) > 1 {
			p.Text = "the message to " + to[0] + " is "
		}
		for _, m := range group {
			p.Faults = append(p.Faults, m.Faults...)
		}
		p.Text += n.fate(group[0])
		n.addEffect(&p, group)
		n.add(p)
	}
}

// addEffect names the tuple that some nodes lack because of the faults of some steps, if it is the
// same for all of them.
func (n *narrator) addEffect(p *Phrase, steps []*Step) {
	var effects []Claim
	var nodes []string
	for _, s := range steps {
		c, ok := n.lacking(s)
		if !ok {
			continue
		}
		if effects != nil && (c.Time != effects[0].Time || !covers(unlocated(effects[0].Fact), c.Fact)) {
			return
		}
		effects, nodes = append(effects, c), append(nodes, n.teller.nodeOf(c.Fact))
	}
	if effects == nil {
		return
	}
	p.Effects, p.Claims = effects, append(p.Claims, effects...)
	tuple, verb := effects[0].Fact, "lacks"
	if nodes = slices.Compact(slices.Sorted(slices.Values(nodes))); len(nodes) > 1 {
		tuple, verb = unlocated(tuple), "lack"
	}
	if n.effect.Equal(tuple) {
		p.Text += ", with the same effect"
		return
	}
	n.effect = Claim{Fact: tuple}
	p.Text += fmt.Sprintf(", so %s %s %s at time %d", numeral.And(nodes), verb, n.tuple(tuple, nodes[0]), tuple.Time)
}

func unlocated(f datalog.Fact) datalog.Fact {
	f.Args = append([]datalog.Value{{}}, f.Args[1:]...)
	return f
}

// lacking returns the first stored tuple that is absent because of the fault of a step, unless a
// shown step loses it.
func (n *narrator) lacking(s *Step) (Claim, bool) {
	t := n.teller
	for _, f := range s.Faults {
		if s.Kind == Message && (f.Kind.OfNode() || !s.Lost()) {
			continue // a later step shows the effect
		}
		for _, c := range n.Effects[f] {
			if c.Holds && t.stored[c.Relation] {
				break
			}
			if c.Holds || !t.stored[c.Relation] || t.nodeOf(c.Fact) == "" {
				continue
			}
			for other := range n.shown {
				if other.Kind == Loss && covers(t.keyPattern(c.Fact), other.Tuple) {
					return Claim{}, false
				}
			}
			return Claim{Fact: at(c.Fact, c.Until)}, true
		}
	}
	return Claim{}, false
}
