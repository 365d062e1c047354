package dedalus

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/node"
)

// maxReasons bounds an explanation.
const maxReasons = 500

// explainer builds one explanation.
type explainer struct {
	*History
	out  Explanation
	made map[string]int // reason indices, by step and tuple
	err  error          // the first failure to evaluate a step, which voids the explanation
}

// Why explains why a tuple holds at a node's step. It fails if the tuple does not hold.
func (h *History) Why(n, time int, f datalog.Fact) (*Explanation, error) {
	s := h.at(n, time)
	if s == nil {
		return nil, fmt.Errorf("%s took no step at time %d", h.names[n], time)
	}
	if err := h.open(s); err != nil {
		return nil, err
	}
	if !s.has(f) {
		return nil, fmt.Errorf("%s does not hold at %s at time %d", h.tuple(f), h.names[n], time)
	}
	x := &explainer{History: h, made: map[string]int{}}
	x.holds(s, f)
	return x.result()
}

// add appends a reason and returns its index.
func (x *explainer) add(r Reason) int {
	x.out.Reasons = append(x.out.Reasons, r)
	return len(x.out.Reasons) - 1
}

func (x *explainer) full() bool { return len(x.out.Reasons) >= maxReasons }

// load computes the facts and firings of a step, and reports whether that succeeded.
func (x *explainer) load(s *step) bool {
	if x.err == nil {
		x.err = x.open(s)
	}
	return x.err == nil
}

func (x *explainer) result() (*Explanation, error) {
	if x.err != nil {
		return nil, x.err
	}
	return &x.out, nil
}

func (x *explainer) addChild(parent int, r Reason) { x.child(parent, x.add(r)) }

// child links a reason to its parent, once.
func (x *explainer) child(parent, child int) {
	if r := &x.out.Reasons[parent]; !slices.Contains(r.Children, child) {
		r.Children = append(r.Children, child)
	}
}

// holds explains a tuple of a step.
func (x *explainer) holds(s *step, f datalog.Fact) int {
	if !x.load(s) {
		return 0
	}
	if s.node == x.observer() {
		for _, source := range x.sources(s, f) {
			if source.has(f) {
				return x.holds(source, f)
			}
		}
	}
	tuple, text := x.claim(f, true)
	key := reasonKey(Holds, s, f)
	if i, ok := x.made[key]; ok {
		return i
	}
	time := s.begins.Time
	i := x.add(Reason{Kind: Holds, Node: x.names[s.node], Time: time, Tuple: tuple, Event: s.event, Text: fmt.Sprintf("%s at time %d", text, time)})
	x.made[key] = i
	if x.full() {
		x.addChild(i, Reason{Kind: Cut, Event: -1, Text: "… explanation truncated"})
		return i
	}
	x.stated(s, f, i)
	x.kept(s, f, i)
	x.arrived(s, f, i)
	x.concluded(s, f, i)
	if s.node == x.observer() && len(x.out.Reasons[i].Children) == 0 {
		x.addChild(i, Reason{Kind: Given, Event: -1, Text: "on the stable storage of a node that has crashed"})
	}
	return i
}

// stated explains a tuple that is a program fact or a built-in fact.
func (x *explainer) stated(s *step, f datalog.Fact, i int) {
	p, time := x.target.program, s.begins.Time
	for _, g := range p.Facts {
		if same(f, g) && g.Time == time {
			x.addChild(i, Reason{Kind: Given, Event: -1, Place: g.Pos.Short(), Text: fmt.Sprintf("a fact of the program at time %d", time)})
			return
		}
	}
	for _, g := range p.Lasting {
		if same(f, g) && g.Time <= time {
			x.addChild(i, Reason{Kind: Given, Event: -1, Place: g.Pos.Short(), Text: fmt.Sprintf("a fact of the program from time %d on", g.Time)})
			return
		}
	}
	if slices.Contains([]datalog.RelID{p.Boot, p.Member, p.Now, p.Crash, p.Outage}, f.Relation) {
		x.addChild(i, Reason{Kind: Given, Event: -1, Text: p.Relations[f.Relation].Name + " is a built-in relation"})
	}
}

// kept explains a tuple that was in the step's initial state.
func (x *explainer) kept(s *step, f datalog.Fact, i int) {
	time := s.begins.Time
	if !slices.ContainsFunc(s.begins.Facts, func(g datalog.Fact) bool { return same(f, g) && g.Time == time }) {
		return
	}
	before := x.before(s)
	found := false
	if before != nil {
		if !x.load(before) {
			return
		}
		for _, g := range before.fired {
			rule := x.target.program.Rule(g.Rule)
			if rule.Timing != datalog.Inductive || rule.Aggregates() || !same(g.Head, f) {
				continue
			}
			found = true
			x.fired(before, g, i)
		}
		found = x.groups(before, f, datalog.Inductive, i) || found
	}
	since := 0
	if before != nil {
		since = before.event
	}
	for _, e := range x.events[since:s.event] {
		if e.Node != s.node && e.Action.Node != s.node {
			continue
		}
		switch {
		case e.Kind == node.Command && x.target.inserts(e, f):
			x.addChild(i, Reason{Kind: Asked, Event: e.Index, Node: x.names[s.node], Text: "inserted by a command"})
			found = true
		case e.Kind == node.SetState && !found:
			x.addChild(i, Reason{Kind: ByHand, Event: e.Index, Node: x.names[s.node], Text: "inserted by a state edit"})
			found = true
		case e.Kind == node.Restart && !found && before != nil && slices.Contains(x.target.program.Stable, f.Relation):
			j := x.holds(before, f)
			r := x.add(Reason{Kind: Fired, Event: e.Index, Node: x.names[s.node], Text: "restored from stable storage after the crash", Children: []int{j}})
			x.child(i, r)
			found = true
		}
	}
}

// before returns the node's previous step, or nil.
func (x *explainer) before(s *step) *step {
	k := slices.Index(x.steps[s.node], s)
	if k <= 0 {
		return nil
	}
	return x.steps[s.node][k-1]
}

// arrived explains a tuple that was in the inbox.
func (x *explainer) arrived(s *step, f datalog.Fact, i int) {
	p := x.target.program
	for _, m := range s.inbox {
		if m.Relation != f.Relation || (!same(f, datalog.Fact{Relation: m.Relation, Args: m.Tuple()}) && !x.aggregated(m)) {
			continue
		}
		if x.aggregated(m) && !sameGroup(p.Rule(m.Rule), m.Tuple(), f.Args) {
			continue
		}
		sent := x.sent[m.item.ID]
		r := x.add(Reason{
			Kind: Arrived, Item: m.item.ID, Event: m.event, Node: x.names[s.node],
			Text: fmt.Sprintf("a message from %s arrived in event %d", x.names[m.item.From], m.event),
		})
		x.child(i, r)
		x.sending(sent, datalog.Fact{Relation: m.Relation, Args: m.Tuple()}, r)
	}
}

// aggregated reports whether the receiver aggregates messages like this one.
func (x *explainer) aggregated(m entry) bool {
	return m.Rule >= 0 && m.Rule < len(x.target.program.Rules) && x.target.program.Rules[m.Rule].Aggregates()
}

// sameGroup reports whether two head tuples of an aggregate rule agree on the non-aggregate
// columns.
func sameGroup(rule *datalog.Rule, a, b []datalog.Value) bool {
	for c, t := range rule.Head.Args {
		if t.Aggregate == datalog.NoAggregate && a[c] != b[c] {
			return false
		}
	}
	return true
}

// sending explains why a message was sent.
func (x *explainer) sending(m *sending, f datalog.Fact, parent int) {
	seen := map[node.ID]bool{}
	for m != nil && m.by == nil && m.from != 0 && !seen[m.item.ID] {
		seen[m.item.ID] = true
		m = x.sent[m.from] // follow a duplicated or edited message to its original
	}
	if m == nil || m.by == nil {
		x.addChild(parent, Reason{Kind: ByHand, Event: -1, Text: "inserted manually"})
		return
	}
	if !x.load(m.by) {
		return
	}
	found := false
	for _, g := range m.by.fired {
		if rule := x.target.program.Rule(g.Rule); rule.Timing == datalog.Asynchronous && same(g.Head, f) {
			found = true
			x.fired(m.by, g, parent)
		}
	}
	if !found {
		x.addChild(parent, Reason{Kind: ByHand, Event: -1, Text: "the message body was edited"})
	}
}

// concluded explains a tuple that deductive rules derived within the step.
func (x *explainer) concluded(s *step, f datalog.Fact, i int) {
	for _, g := range s.fired {
		rule := x.target.program.Rule(g.Rule)
		if rule.Timing == datalog.Deductive && !rule.Aggregates() && same(g.Head, f) {
			x.fired(s, g, i)
		}
	}
	x.groups(s, f, datalog.Deductive, i)
}

// groups explains a tuple by the bindings of the aggregate rules with the given timing.
func (x *explainer) groups(s *step, f datalog.Fact, timing datalog.Timing, i int) (found bool) {
	for _, g := range s.fired {
		rule := x.target.program.Rule(g.Rule)
		if rule.Timing == timing && rule.Aggregates() && g.Head.Relation == f.Relation && sameGroup(rule, g.Head.Args, f.Args) {
			found = true
			x.fired(s, g, i)
		}
	}
	return found
}

// fired explains a rule firing by its premises, including those at earlier times.
func (x *explainer) fired(s *step, g eval.StepFiring, parent int) {
	p := x.target.program
	rule := p.Rule(g.Rule)
	key := fmt.Sprintf("fired %d %d %v %v", s.event, g.Rule, g.Head, g.Premises)
	r, ok := x.made[key]
	if !ok {
		text := "by the rule"
		if rule.Aggregates() {
			text = "a binding of the aggregate"
		}
		r = x.add(Reason{Kind: Fired, Node: x.names[s.node], Time: s.begins.Time, Rule: p.SourceRule(rule), Place: rule.Origin().Short(), Event: s.event, Text: text})
		x.made[key] = r
		for _, premise := range g.Premises {
			at := s
			if premise.Time > 0 && premise.Time != s.begins.Time {
				at = x.at(s.node, premise.Time)
				if at == nil {
					x.addChild(r, Reason{Kind: NoStep, Event: -1, Text: fmt.Sprintf("%s held at time %d, which has no recorded step", x.tuple(premise), premise.Time)})
					continue
				}
			}
			x.child(r, x.holds(at, premise))
		}
		vars := binding(rule, g.Premises)
		for _, l := range rule.Body {
			if l.Kind == datalog.Negative {
				absent := p.FormatLiteral(eval.Shown(rule, vars), l)
				if p.Relations[l.Atom.Relation].For != "" {
					_, absent = x.claim(datalog.Fact{Relation: l.Atom.Relation, Args: eval.Pattern(&l.Atom, vars)}, false)
				}
				x.addChild(r, Reason{Kind: Absent, Node: x.names[s.node], Time: s.begins.Time, Event: -1, Text: absent})
			}
		}
	}
	x.child(parent, r)
}

// binding recovers the values of a rule's variables from the premises of a firing.
func binding(rule *datalog.Rule, premises []datalog.Fact) []datalog.Value {
	vars := make([]datalog.Value, len(rule.Vars))
	k := 0
	for _, l := range rule.Body {
		if l.Kind != datalog.Positive || k >= len(premises) {
			continue
		}
		for c, t := range l.Atom.Args {
			if t.Kind == datalog.Variable {
				vars[t.Var] = premises[k].Args[c]
			}
		}
		k++
	}
	eval.BindByEqualities(rule, vars)
	return vars
}
