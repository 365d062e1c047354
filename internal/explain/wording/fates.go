package wording

import (
	"fmt"
	"slices"

	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/explain/facts"
	"molly/internal/explain/story"
)

// fates describes what the faults do to the messages of a broadcast.
func (n *narrator) fates(broadcast []*story.Step) {
	var groups [][]*story.Step
	for _, m := range broadcast {
		i := slices.IndexFunc(groups, func(g []*story.Step) bool { return n.prose.fate(g[0]) == n.prose.fate(m) })
		if i >= 0 {
			groups[i] = append(groups[i], m)
		} else if n.prose.fate(m) != "" && !m.DiesWithSender() {
			groups = append(groups, []*story.Step{m})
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
func (n *narrator) addEffect(p *Phrase, steps []*story.Step) {
	if !n.prose.Consequences {
		return
	}
	var effects []story.Claim
	var nodes []string
	for _, s := range steps {
		c, ok := n.lacking(s)
		if !ok {
			continue
		}
		if effects != nil &&
			(c.Time != effects[0].Time || !facts.Covers(facts.Unlocated(effects[0].Fact), c.Fact)) {
			return
		}
		effects, nodes = append(effects, c), append(nodes, n.prose.Index.NodeOf(c.Fact))
	}
	if effects == nil {
		return
	}
	p.Effects, p.Claims = effects, append(p.Claims, effects...)
	tuple, verb := effects[0].Fact, "lacks"
	nodes = slices.Compact(slices.Sorted(slices.Values(nodes)))
	if len(nodes) > 1 {
		tuple, verb = facts.Unlocated(tuple), "lack"
	}
	if !n.prose.Index.Stored[tuple.Relation] {
		verb = "does not receive"
	}
	if n.effect.Equal(tuple) {
		p.Text += ", with the same effect"
		return
	}
	n.effect = story.Claim{Fact: tuple}
	p.Text += fmt.Sprintf(", so %s %s %s at time %d", numeral.And(nodes),
		verb, n.prose.tuple(tuple, nodes[0]), tuple.Time)
}

// lacking returns the first stored tuple that is absent because of the fault of a step, unless a
// shown step loses it.
func (n *narrator) lacking(s *story.Step) (story.Claim, bool) {
	t := n.prose.Index
	for _, f := range s.Faults {
		if s.Kind == story.Message && (f.Kind.OfNode() || !s.Lost()) {
			continue // a later step shows the effect
		}
		for _, c := range n.prose.Effects[f] {
			if c.Holds && t.Stored[c.Relation] {
				break
			}
			if c.Holds || !t.Stored[c.Relation] || t.NodeOf(c.Fact) == "" {
				continue
			}
			for other := range n.shown {
				if other.Kind == story.Loss && facts.Covers(t.KeyPattern(c.Fact), other.Tuple) {
					return story.Claim{}, false
				}
			}
			return story.Claim{Fact: facts.At(c.Fact, c.Until)}, true
		}
	}
	return n.unsent(s)
}

// unsent returns the message that a crash prevents, unless a shown step loses one in that crash. A
// crashed node has no later steps, so nothing else would connect the crash to the violation.
func (n *narrator) unsent(s *story.Step) (story.Claim, bool) {
	if s.Kind != story.Fault || s.Faults[0].Kind != failure.Crash {
		return story.Claim{}, false
	}
	for other := range n.shown {
		if other.Lost() && other.Message().Delivery.Taken == s.Faults[0] {
			return story.Claim{}, false
		}
	}
	for _, c := range n.prose.Effects[s.Faults[0]] {
		if !c.Holds && n.prose.Index.Sent[c.Relation] && n.prose.Index.NodeOf(c.Fact) != "" {
			return story.Claim{Fact: c.Fact}, true
		}
	}
	return story.Claim{}, false
}
