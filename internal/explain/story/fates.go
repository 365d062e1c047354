package story

import (
	"fmt"
	"slices"

	"molly/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
)

// diesWithSender reports whether a step is a message that its sender's crash loses.
func (s *Step) diesWithSender() bool {
	f := s.Delivery.Taken
	return s.Kind == Message && s.Delivery.Lost && f.Kind == failure.Crash && f.Node == s.Node && f.Time == s.Time
}

// fates describes what the faults do to the messages of a broadcast.
func (n *narrator) fates(broadcast []*Step) {
	var groups [][]*Step
	for _, m := range broadcast {
		i := slices.IndexFunc(groups, func(g []*Step) bool { return n.prose.fate(g[0]) == n.prose.fate(m) })
		if i >= 0 {
			groups[i] = append(groups[i], m)
		} else if n.prose.fate(m) != "" && !m.diesWithSender() {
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
		p.Text += n.prose.fate(group[0])
		n.addEffect(&p, group)
		n.add(p)
	}
}

// addEffect names the tuple that some nodes lack because of the faults of some steps, if it is the
// same for all of them.
func (n *narrator) addEffect(p *Phrase, steps []*Step) {
	if !n.prose.Consequences {
		return
	}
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
		effects, nodes = append(effects, c), append(nodes, n.prose.teller.nodeOf(c.Fact))
	}
	if effects == nil {
		return
	}
	p.Effects, p.Claims = effects, append(p.Claims, effects...)
	tuple, verb := effects[0].Fact, "lacks"
	nodes = slices.Compact(slices.Sorted(slices.Values(nodes)))
	if len(nodes) > 1 {
		tuple, verb = unlocated(tuple), "lack"
	}
	if !n.prose.teller.stored[tuple.Relation] {
		verb = "does not receive"
	}
	if n.effect.Equal(tuple) {
		p.Text += ", with the same effect"
		return
	}
	n.effect = Claim{Fact: tuple}
	p.Text += fmt.Sprintf(", so %s %s %s at time %d", numeral.And(nodes), verb, n.prose.tuple(tuple, nodes[0]), tuple.Time)
}

func unlocated(f datalog.Fact) datalog.Fact {
	f.Args = append([]datalog.Value{{}}, f.Args[1:]...)
	return f
}

// lacking returns the first stored tuple that is absent because of the fault of a step, unless a
// shown step loses it.
func (n *narrator) lacking(s *Step) (Claim, bool) {
	t := n.prose.teller
	for _, f := range s.Faults {
		if s.Kind == Message && (f.Kind.OfNode() || !s.Lost()) {
			continue // a later step shows the effect
		}
		for _, c := range n.prose.Effects[f] {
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
	return n.unsent(s)
}

// unsent returns the message that a crash prevents, unless a shown step loses one in that crash. A
// crashed node has no later steps, so nothing else would connect the crash to the violation.
func (n *narrator) unsent(s *Step) (Claim, bool) {
	if s.Kind != Fault || s.Faults[0].Kind != failure.Crash {
		return Claim{}, false
	}
	for other := range n.shown {
		if other.Lost() && other.Delivery.Taken == s.Faults[0] {
			return Claim{}, false
		}
	}
	for _, c := range n.prose.Effects[s.Faults[0]] {
		if !c.Holds && n.prose.teller.sent[c.Relation] && n.prose.teller.nodeOf(c.Fact) != "" {
			return Claim{Fact: c.Fact}, true
		}
	}
	return Claim{}, false
}
