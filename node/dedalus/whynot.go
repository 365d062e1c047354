package dedalus

import (
	"fmt"
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/node"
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
		x.add(Reason{Kind: NoStep, Node: h.names[n], Time: time, Event: -1, Tuple: h.pattern(pattern), Text: text})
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

// pattern writes a pattern; _ stands for anything.
func (h *History) pattern(f datalog.Fact) string {
	text := h.target.program.Relations[f.Relation].Name + "("
	for i, v := range f.Args {
		if i > 0 {
			text += ", "
		}
		if v.Type() == datalog.Unknown {
			text += "_"
		} else {
			text += v.String()
		}
	}
	return text + ")"
}

// missing explains why nothing matches a pattern at a step.
func (x *explainer) missing(w *node.World, s *step, f datalog.Fact) int {
	if !x.load(s) {
		return 0
	}
	tuple, time := x.pattern(f), s.begins.Time
	key := fmt.Sprintf("missing %d %s", s.event, tuple)
	if i, ok := x.made[key]; ok {
		return i
	}
	i := x.add(Reason{Kind: Missing, Node: x.names[s.node], Time: time, Tuple: tuple, Event: s.event, Text: fmt.Sprintf("no %s at time %d", tuple, time)})
	x.made[key] = i
	if x.full() {
		x.addChild(i, Reason{Kind: Cut, Event: -1, Text: "… explanation truncated"})
		return i
	}
	p := x.target.program
	concluded := false
	sends := false
	for r := range p.Rules {
		rule := &p.Rules[r]
		if rule.Head.Relation != f.Relation {
			continue
		}
		concluded = true
		switch rule.Timing {
		case datalog.Deductive:
			x.blocked(w, s, rule, f, i)
		case datalog.Inductive:
			before := x.before(s)
			if before == nil {
				x.addChild(i, Reason{Kind: NoStep, Node: x.names[s.node], Event: -1, Rule: p.FormatRule(rule), Place: rule.Pos.Short(), Text: "the rule needs a previous step, and there is none"})
			} else if s.begins.Boot && !slices.Contains(p.Stable, f.Relation) {
				x.addChild(i, Reason{Kind: Blocked, Node: x.names[s.node], Event: s.event, Rule: p.FormatRule(rule), Place: rule.Pos.Short(), Text: "the node has restarted since, and the relation is not stable"})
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
	if !concluded {
		x.addChild(i, Reason{Kind: NoRule, Event: -1, Text: "no rule derives it, and no fact matches at this time"})
	}
	return i
}

// unsent explains the fate of the messages that could have delivered a tuple, or why none was sent.
func (x *explainer) unsent(w *node.World, s *step, f datalog.Fact, parent int) {
	found := false
	for _, e := range x.events {
		for _, it := range e.Sent {
			body, ok := it.Body.(Tuple)
			if !ok || it.To != s.node || it.Type != x.target.program.Relations[f.Relation].Name || !matches(f, datalog.Fact{Relation: f.Relation, Args: body.Args}) {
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

// blocked explains why a rule fails to derive a pattern in a step, using the bindings that get
// furthest.
func (x *explainer) blocked(w *node.World, s *step, rule *datalog.Rule, f datalog.Fact, parent int) {
	if !x.load(s) {
		return
	}
	vars := make([]datalog.Value, len(rule.Vars))
	for c, t := range rule.Head.Args {
		if v := f.Args[c]; t.Aggregate == datalog.NoAggregate && v.Type() != datalog.Unknown && !unify(t.Term, v, vars) {
			return // the head does not match
		}
	}
	a := attempt{explainer: x, step: s, rule: rule, pattern: f}
	// The rule runs at the step's node.
	if loc := rule.Location; loc != nil && !unify(*loc, datalog.String(x.names[s.node]), vars) {
		return
	}
	a.try(0, vars)
	p := x.target.program
	r := x.add(Reason{Kind: Blocked, Node: x.names[s.node], Time: s.begins.Time, Event: s.event, Rule: p.FormatRule(rule), Place: rule.Pos.Short(), Text: "the rule does not derive it"})
	x.child(parent, r)
	if a.complete {
		x.out.Reasons[r].Text = "the aggregate has a different value"
		return
	}
	if a.other != "" {
		x.addChild(r, Reason{Kind: False, Event: -1, Text: "it derives " + a.other + " instead of the requested value"})
		return
	}
	for _, fail := range a.fails {
		l := fail.literal
		text := p.FormatLiteral(eval.Shown(rule, fail.vars), l)
		switch {
		case l.Kind == datalog.Comparison:
			x.addChild(r, Reason{Kind: False, Event: -1, Text: text + " is false"})
		case l.Kind == datalog.Negative:
			at := a.stepOf(l.Atom)
			g, _ := a.find(l.Atom, fail.vars)
			x.child(r, x.holds(at, g))
		default:
			at := a.stepOf(l.Atom)
			if at == nil {
				x.addChild(r, Reason{Kind: NoStep, Event: -1, Text: fmt.Sprintf("%s: the node took no step at that time", text)})
				continue
			}
			x.child(r, x.missing(w, at, datalog.Fact{Relation: l.Atom.Relation, Args: eval.Pattern(&l.Atom, fail.vars)}))
		}
	}
}
