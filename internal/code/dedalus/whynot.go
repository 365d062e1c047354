package dedalus

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/node"
	"molly/provenance"
)

// WhyNot explains why nothing matches a pattern at a node's step. Zero values match anything. It
// fails if a tuple does match.
func (h *History) WhyNot(w *node.World, n, time int, pattern datalog.Fact) (*Explanation, error) {
	x := &explainer{History: h, made: map[string]int{}}
	s := h.at(n, time)
	if s == nil {
		text := fmt.Sprintf("%s took no step at time %d", h.names[n], time)
		if w.Status(n) != node.Up {
			text += fmt.Sprintf("; it is %v", w.Status(n))
		} else {
			text += fmt.Sprintf("; its next step is at time %d", Of(w, n).next.Time)
		}
		x.add(Reason{Kind: NoStep, Node: h.names[n], Time: time, Event: -1, Tuple: h.tuple(pattern), Text: text})
		return &x.out, nil
	}
	if err := h.open(s); err != nil {
		return nil, err
	}
	for _, f := range s.facts {
		if matches(pattern, f) {
			return nil, fmt.Errorf("%s holds at %s at time %d", h.tuple(f), h.names[n], time)
		}
	}
	x.missing(w, s, pattern)
	return x.result()
}

// matches reports whether a fact matches a pattern.
func matches(pattern, f datalog.Fact) bool {
	if pattern.Relation != f.Relation {
		return false
	}
	for c, v := range pattern.Args {
		if v.Type() != datalog.Unknown && v != f.Args[c] {
			return false
		}
	}
	return true
}

// missing explains why nothing matches a pattern at a step.
func (x *explainer) missing(w *node.World, s *step, f datalog.Fact) int {
	if !x.load(s) {
		return 0
	}
	observing := s.node == x.observer()
	global, local := x.derives(f.Relation)
	if observing && local && !global && len(x.sources(s, f)) == 1 {
		return x.absentAtNodes(w, s, f)[0]
	}
	tuple, text := x.claim(f, false)
	key, time := reasonKey(Missing, s, f), s.begins.Time
	if i, ok := x.made[key]; ok {
		return i
	}
	i := x.add(Reason{Kind: Missing, Node: x.names[s.node], Time: time, Tuple: tuple, Event: s.event, Text: fmt.Sprintf("%s at time %d", text, time)})
	x.made[key] = i
	if x.full() {
		x.addChild(i, Reason{Kind: Cut, Event: -1, Text: "… explanation truncated"})
		return i
	}
	p := x.target.program
	sends := false
	for r := range p.Rules {
		rule := &p.Rules[r]
		if rule.Head.Relation != f.Relation || x.isGlobal(rule) != observing {
			continue
		}
		switch rule.Timing {
		case datalog.Deductive:
			x.blocked(w, s, rule, f, i)
		case datalog.Inductive:
			before := x.before(s)
			if before == nil {
				x.addChild(i, Reason{Kind: NoStep, Node: x.names[s.node], Event: -1, Rule: p.SourceRule(rule), Place: rule.Origin().Short(), Text: "the rule needs a previous step, and there is none"})
			} else if s.begins.Boot && !slices.Contains(p.Stable, f.Relation) {
				x.addChild(i, Reason{Kind: Blocked, Node: x.names[s.node], Event: s.event, Rule: p.SourceRule(rule), Place: rule.Origin().Short(), Text: "the node has restarted since, and the relation is not stable"})
			} else {
				x.blocked(w, before, rule, f, i)
			}
		default:
			sends = true
		}
	}
	if sends {
		x.unsent(w, s, f, i)
	}
	if observing && local {
		for _, reason := range x.absentAtNodes(w, s, f) {
			x.child(i, reason)
		}
	}
	if purpose := p.Relations[f.Relation].Purpose; purpose == datalog.OccursHelper || purpose == datalog.ChoiceHelper {
		x.addChild(i, Reason{Kind: NoRule, Event: -1, Text: "no command supplied this input"})
	} else if !global && !local {
		x.addChild(i, Reason{Kind: NoRule, Event: -1, Text: "no rule derives it, and no fact matches at this time"})
	}
	return i
}

// unsent explains the fate of the messages that could have delivered a tuple, or why none was sent.
func (x *explainer) unsent(w *node.World, s *step, f datalog.Fact, parent int) {
	found := false
	for _, e := range x.events {
		for _, it := range e.Sent {
			if it.To != s.node || !x.target.contains(it, f) {
				continue
			}
			m := x.sent[it.ID]
			r := Reason{Item: it.ID, Event: m.event, Node: x.names[s.node]}
			from := x.names[it.From]
			switch {
			case m.dropped:
				r.Kind, r.Text = Dropped, fmt.Sprintf("a matching message from %s was dropped in event %d", from, m.event)
			case m.event < 0:
				r.Kind, r.Text = Pending, fmt.Sprintf("a matching message from %s is pending", from)
				if pending, ok := w.Lookup(it.ID); ok {
					if why := w.Why(pending); why != nil {
						r.Text += ": " + why.Error()
					}
				} else {
					r.Kind, r.Text = Dropped, fmt.Sprintf("a matching message from %s was edited", from)
				}
			case m.delivered == nil:
				r.Kind, r.Text = Later, fmt.Sprintf("a matching message from %s was delivered in event %d, but no step has processed it", from, m.event)
			default:
				r.Kind, r.Text = Later, fmt.Sprintf("a matching message from %s was processed at time %d", from, m.delivered.begins.Time)
			}
			found = true
			x.addChild(parent, r)
		}
	}
	if found {
		return
	}
	i := x.add(Reason{Kind: Unsent, Event: -1, Node: x.names[s.node], Text: "no node sent a matching message"})
	x.child(parent, i)
	p := x.target.program
	for r := range p.Rules {
		rule := &p.Rules[r]
		if rule.Head.Relation != f.Relation || rule.Timing != datalog.Asynchronous {
			continue
		}
		for n := range x.names {
			var last *step // the sender's last step before s
			for _, t := range x.steps[n] {
				if t.event < s.event {
					last = t
				}
			}
			if last == nil {
				continue
			}
			x.blocked(w, last, rule, f, i)
		}
	}
}

// blocked explains why a rule fails to derive a pattern in a step, by the failed derivations that
// satisfy the most premises.
func (x *explainer) blocked(w *node.World, s *step, rule *datalog.Rule, f datalog.Fact, parent int) {
	if !x.load(s) {
		return
	}
	p := x.target.program
	searched := *rule
	if s.node == x.observer() {
		searched.Location = nil // the observer evaluates the rule for every location
	}
	failed, fires := provenance.FailedDerivations(provenance.LocalStep{
		Program: p, Node: x.names[s.node], Time: s.begins.Time,
		Tuples: func(pattern datalog.Fact) [][]datalog.Value { return x.tuples(s.node, pattern) },
	}, &searched, f.Args)
	add := func(text string) int {
		r := x.add(Reason{
			Kind: Blocked, Node: x.names[s.node], Time: s.begins.Time, Event: s.event,
			Rule: p.SourceRule(rule), Place: rule.Origin().Short(), Text: text,
		})
		x.child(parent, r)
		return r
	}
	switch {
	case fires && s.silent && rule.Timing == datalog.Asynchronous && f.Args[0] != datalog.String(x.names[s.node]):
		add("the rule derives it, but " + x.names[s.node] + " has crashed and sends nothing")
	case fires && rule.Aggregates():
		add("the aggregate has a different value")
	case fires:
		add("the rule derives it, but the node's state was replaced since")
	default:
		for _, premises := range failed {
			r := add("the rule does not derive it")
			for _, premise := range premises {
				x.child(r, x.failing(w, s.node, premise))
			}
		}
	}
}

// failing explains why a premise fails at a node.
func (x *explainer) failing(w *node.World, n int, premise provenance.FailedPremise) int {
	pattern := premise.Pattern
	switch premise.Kind {
	case provenance.Holds:
		blocker := datalog.Fact{Relation: pattern.Relation, Args: x.tuples(n, pattern)[0]}
		return x.holds(x.at(n, pattern.Time), blocker)
	case provenance.Missing, provenance.NotYet:
		if at := x.at(n, pattern.Time); at != nil && premise.Kind == provenance.Missing {
			return x.missing(w, at, pattern)
		}
		return x.add(Reason{Kind: NoStep, Event: -1, Text: premise.Text + ": the node took no step at that time"})
	case provenance.Unmatched:
		return x.add(Reason{Kind: False, Event: -1, Text: "no tuple matches " + premise.Text})
	case provenance.Undefined:
		return x.add(Reason{Kind: False, Event: -1, Text: premise.Text + " has no value"})
	}
	return x.add(Reason{Kind: False, Event: -1, Text: premise.Text + " is false"})
}

// tuples returns the tuples that match a pattern at a node's step at the pattern's time.
func (x *explainer) tuples(n int, pattern datalog.Fact) (list [][]datalog.Value) {
	s := x.at(n, pattern.Time)
	if s == nil || !x.load(s) {
		return nil
	}
	for _, f := range s.facts {
		if matches(pattern, f) {
			list = append(list, f.Args)
		}
	}
	slices.SortFunc(list, datalog.CompareTuples)
	return list
}
