package wording

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/explain/story"
	"molly/internal/facts"
)

// narrator writes the phrases of moments.
type narrator struct {
	prose   Prose
	moment  *story.Moment
	phrases []Phrase
	ignored map[*story.Step]bool  // the messages and Handles that the moment ignores
	receipt map[facts.TupleAt]int // by tuple without its time, the phrase that receives it
	supply  map[facts.TupleAt]int // likewise, the phrase of its input or declared fault
}

// Phrases describes each of some moments.
func (p Prose) Phrases(moments []*story.Moment) (list [][]Phrase) {
	n := &narrator{prose: p}
	for _, m := range moments {
		list = append(list, n.narrate(m))
	}
	return list
}

func (n *narrator) add(p Phrase) {
	for _, m := range p.Received {
		if _, known := n.receipt[timeless(m.Tuple)]; !known {
			n.receipt[timeless(m.Tuple)] = len(n.phrases)
		}
	}
	n.phrases = append(n.phrases, p)
}

func timeless(f datalog.Fact) facts.TupleAt { return facts.KeyOf(facts.At(f, 0)) }

// narrate describes what triggers a node, then what it reads, then what it does. A node still acts
// in the round of its crash, or of a pause that holds its messages.
func (n *narrator) narrate(m *story.Moment) []Phrase {
	n.moment, n.phrases = m, nil
	n.ignored = map[*story.Step]bool{}
	n.receipt = map[facts.TupleAt]int{}
	n.supply = map[facts.TupleAt]int{}
	n.prose.stated = map[facts.TupleAt]bool{}
	for _, s := range slices.Concat(m.Received, m.Steps) {
		n.ignored[s.Trigger] = n.ignored[s.Trigger] || s.Refusal().Ignored
		if !s.IsRemark() && s.Kind != story.Loss && max(s.Tuple.Time, s.Message().Arrives) == m.Time {
			n.prose.stated[timeless(s.Tuple)] = true
		}
	}
	var triggers, ignored, actions, last []*story.Step
	for _, s := range m.Steps {
		switch {
		case s.Kind == story.Handle && !s.IsNotable() && n.ignored[s]:
		case s.Kind == story.Handle && slices.Contains(m.Received, s.Trigger): // see mergeReceived
			actions = append(actions, s)
		case s.Kind == story.Fault && (s.Faults[0].Kind == failure.Crash || s.Faults[0].Unsent):
			last = append(last, s)
		case m.IsTrigger(s):
			triggers = append(triggers, s)
		case s.Refusal().Ignored:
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
	claims := n.prose.Background(n.moment)
	if n.prose.Short {
		compared := n.prose.compared(n.moment)
		claims = slices.DeleteFunc(claims, func(c story.Claim) bool { return compared[timeless(c.Fact)] })
	}
	present, absent := n.tuples(claims)
	for i := range absent {
		absent[i] = "no " + absent[i]
	}
	if n.prose.Short {
		present = asSets(present, smallestSet)
	}
	if len(claims) > 0 {
		text := "has " + numeral.And(append(present, absent...))
		n.add(Phrase{Text: text, Claims: claims, state: claims})
	}
}

// missed names the facts that a node misses during an outage. They never hold, so no step shows them,
// and a reader of the spec would assume that the node has them.
func (n *narrator) missed(outage failure.Fault) {
	var claims []story.Claim
	for _, f := range n.prose.Index.Missed(outage) {
		claims = append(claims, story.Claim{Fact: f})
	}
	if _, absent := n.tuples(claims); absent != nil {
		n.add(Phrase{Text: "misses " + numeral.And(absent) + " while it is down"})
	}
}

// tuples writes the tuples of some claims. It counts most tuples of a large relation.
func (n *narrator) tuples(claims []story.Claim) (present, absent []string) {
	kindOf := func(c story.Claim) string { return fmt.Sprint(c.Relation, c.Holds) }
	named, others := abridge(claims, kindOf, func(story.Claim) bool { return false })
	for i, c := range named {
		text := n.prose.tuple(c.Fact, n.moment.Node)
		if others[i] != nil {
			text += fmt.Sprintf(" (likewise %d more)", len(others[i]))
		}
		if c.Holds {
			present = append(present, text)
		} else {
			absent = append(absent, text)
		}
	}
	return present, absent
}

func (n *narrator) act(steps []*story.Step) {
	for _, group := range n.prose.broadcasts(steps) {
		s := group[0]
		if n.mergeReceived(s) {
			continue
		}
		p := Phrase{Step: s, Claims: s.Claims()}
		n.describe(&p, group)
		if s.Refusal().Ignored && s.Trigger.Kind == story.Message {
			p.Received = []*story.Step{s.Trigger}
			p.sender = s.Trigger.Node
		}
		tests := n.prose.Index.Tests(s)
		if n.prose.isSimplyHeld(s) && len(tests) == 0 {
			p.state = []story.Claim{{Fact: s.Tuple, Holds: true}}
		}
		for i, g := range tests {
			p.Text += [...]string{" because ", " and "}[min(i, 1)] + n.prose.comparison(g, "")
		}
		if s.Kind == story.Message && !n.prose.Short {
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
			if slices.ContainsFunc(n.moment.Steps, (*story.Step).DiesWithSender) &&
				s.Faults[0].Kind == failure.Crash {
				p.Text += " before its messages leave"
			}
		}
		if s.Kind == story.Input || (s.Kind == story.Fault && s.Tuple.Args != nil) {
			n.supply[timeless(s.Tuple)] = len(n.phrases)
		}
		n.add(p)
		if s.Kind == story.Fault && s.Faults[0].Kind == failure.Outage {
			n.missed(s.Faults[0])
		}
		if s.Refusal().Underway != nil {
			n.add(Phrase{Text: n.prose.underway(s.Refusal().Underway)})
		}
	}
}

// describe sets the text of a phrase about some steps. Its object is the first tuple that it names.
func (n *narrator) describe(p *Phrase, group []*story.Step) {
	marking := n.prose
	marking.mark = "\x00"
	parts := strings.Split(marking.action(group), marking.mark)
	p.Text = strings.Join(parts, "")
	if len(parts) > 1 && group[0].Kind != story.Fault {
		p.verb, p.object = parts[0], parts[1]
	}
	for _, s := range group {
		if s.Conflict {
			p.emphasis = Conflict
		} else if s.Kind == story.Fault || len(s.Message().Delivery.Faults()) > 0 {
			p.emphasis = Fault
		}
	}
}

// mergeReceived lets the receipt of a message, or an input that no rule stores, stand for a step that only
// states that its node has the tuple.
func (n *narrator) mergeReceived(s *story.Step) bool {
	i, received := n.receipt[timeless(s.Tuple)]
	if !received && s.Change().Unstored {
		i, received = n.supply[timeless(s.Tuple)]
	}
	onlyHas := (s.Kind == story.Gain && s.Change().Old == nil) || s.Kind == story.Handle
	if !received || !onlyHas {
		return false
	}
	n.phrases[i].Claims = append(n.phrases[i].Claims, s.Claims()...)
	if s.Conflict {
		n.phrases[i].emphasis = Conflict
	}
	return true
}
