package dedalus

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/node"
	"molly/provenance"
)

// holds returns the goal for a tuple of a step. A tuple that the observer only reads belongs to the
// step of its node.
func (x *explainer) holds(s *step, f datalog.Fact) provenance.NodeID {
	if !x.isFault(f.Relation) && s.node == x.observer() {
		for _, source := range x.sources(s, f) {
			if source.has(f) {
				return x.goal(provenance.Holds, source, f)
			}
		}
	}
	return x.goal(provenance.Holds, s, f)
}

// why adds the derivations of a tuple of a step.
func (x *explainer) why(s *step, f datalog.Fact, id provenance.NodeID) {
	if x.isFault(f.Relation) {
		crashed := about(provenance.Crashed, f)
		crashed.Fault = x.faultOf(f)
		x.child(id, crashed)
		return
	}
	if !s.down {
		x.stated(s, f, id)
	}
	x.kept(s, f, id)
	x.arrived(s, f, id)
	x.derived(s, f, datalog.Deductive, id)
	if (s.down || s.node == x.observer()) && !x.isExplained(id) {
		x.link(id, x.event(noFault, "it is on the stable storage of a node that is down"))
	}
}

// faultOf returns the fault that a tuple of crash or outage describes.
func (x *explainer) faultOf(f datalog.Fact) failure.Fault {
	name, from := f.Args[1].Text(), int(f.Args[2].Number())
	if f.Relation == x.target.program.Outage {
		return failure.OutageOf(name, from, int(f.Args[3].Number()))
	}
	return failure.CrashAt(name, from)
}

// stated explains a tuple that is a program fact or a built-in fact.
func (x *explainer) stated(s *step, f datalog.Fact, id provenance.NodeID) {
	p, given := x.target.program, about(provenance.Given, f)
	timed := slices.IndexFunc(p.Facts, func(g datalog.Fact) bool { return same(f, g) && g.Time == f.Time })
	lasting := slices.IndexFunc(p.Lasting, func(g datalog.Fact) bool { return same(f, g) && g.Time <= f.Time })
	switch {
	case timed >= 0:
		given.Pos = p.Facts[timed].Pos
	case lasting >= 0:
		given.Pos = p.Lasting[lasting].Pos
	case f.Relation == p.Boot:
		given.Fault, _ = x.outage(s.node, f.Time-1)
	case f.Relation != p.Member && f.Relation != p.Now:
		return
	}
	x.child(id, given)
}

// kept explains a tuple that was in the step's initial state.
func (x *explainer) kept(s *step, f datalog.Fact, id provenance.NodeID) {
	if !slices.ContainsFunc(s.begins.Facts, func(g datalog.Fact) bool { return same(f, g) && g.Time == f.Time }) {
		return
	}
	found, since := false, 0
	if before := x.before(s); before != nil && x.load(before) {
		found = x.derived(before, f, datalog.Inductive, id)
		since = before.event
	}
	for _, e := range x.events[since:s.event] {
		switch {
		case e.Action.Node != s.node:
		case e.Kind == node.Command && x.target.inserts(e, f):
			x.link(id, x.event(noFault, "a command inserted it in event %d", e.Index))
			found = true
		case e.Kind == node.SetState && !found:
			x.link(id, x.event(noFault, "a state edit inserted it in event %d", e.Index))
			found = true
		}
	}
}

// arrived explains a tuple that was in the inbox.
func (x *explainer) arrived(s *step, f datalog.Fact, id provenance.NodeID) {
	groups := map[int]provenance.NodeID{} // by aggregate rule
	for _, m := range s.inbox {
		if m.Relation != f.Relation {
			continue
		}
		if !x.aggregated(m) {
			if slices.Equal(m.Tuple(), f.Args) {
				x.received(m, id)
			}
		} else if sameGroup(x.target.program.Rule(m.Rule), m.Tuple(), f.Args) {
			x.received(m, x.group(groups, m.Rule, s, id))
		}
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

// group returns the node below a goal that collects the bindings of an aggregate rule, and notes it in groups.
func (x *explainer) group(groups map[int]provenance.NodeID, rule int, s *step, id provenance.NodeID) provenance.NodeID {
	if _, known := groups[rule]; !known {
		groups[rule] = x.child(id, ofRule(provenance.Grouped, rule, s))
	}
	return groups[rule]
}

// received explains a message of an inbox by the firings that sent it.
func (x *explainer) received(m entry, parent provenance.NodeID) {
	sent := x.original(x.sent[m.item.ID])
	if sent == nil {
		x.link(parent, x.event(noFault, "a message that was inserted manually arrived in event %d", m.event))
		return
	}
	if !x.load(sent.by) {
		return
	}
	found := false
	for _, g := range sent.by.fired {
		rule := x.target.program.Rule(g.Rule)
		if rule.Timing == datalog.Asynchronous && same(g.Head, datalog.Fact{Relation: m.Relation, Args: m.Tuple()}) {
			found = true
			x.link(x.fired(sent.by, g, parent), x.event(noFault, "%s arrived in event %d", x.message(sent), m.event))
		}
	}
	if !found {
		x.link(parent, x.event(noFault, "%s was edited, and arrived in event %d", x.message(sent), m.event))
	}
}

// derived explains a tuple by the firings in a step of the rules with the given timing, and reports
// whether there are any.
func (x *explainer) derived(s *step, f datalog.Fact, timing datalog.Timing, id provenance.NodeID) (found bool) {
	groups := map[int]provenance.NodeID{} // by aggregate rule
	for _, g := range s.fired {
		rule := x.target.program.Rule(g.Rule)
		if rule.Timing != timing || g.Head.Relation != f.Relation || !sameGroup(rule, g.Head.Args, f.Args) {
			continue
		}
		found = true
		if rule.Aggregates() {
			x.fired(s, g, x.group(groups, g.Rule, s, id))
		} else {
			x.fired(s, g, id)
		}
	}
	return found
}

// fired explains a rule firing by its premises, including those at earlier times.
func (x *explainer) fired(s *step, g eval.StepFiring, parent provenance.NodeID) provenance.NodeID {
	rule := x.target.program.Rule(g.Rule)
	firing := ofRule(provenance.Fired, g.Rule, s)
	firing.Vars = binding(rule, g.Premises)
	id := x.child(parent, firing)
	for _, premise := range g.Premises {
		x.link(id, x.premise(s, premise, provenance.Holds))
	}
	for _, l := range rule.Body {
		if l.Kind == datalog.Negative {
			absent := datalog.Fact{Relation: l.Atom.Relation, Args: eval.Pattern(&l.Atom, firing.Vars), Time: l.Atom.At}
			x.link(id, x.premise(s, absent, provenance.Missing))
		}
	}
	return id
}

// premise returns the goal for a tuple or pattern that a step reads, at its own time or at that of an @k atom.
func (x *explainer) premise(s *step, f datalog.Fact, kind provenance.Kind) provenance.NodeID {
	at := s
	if f.Time > 0 && f.Time != s.begins.Time && !x.isFault(f.Relation) {
		at = x.at(s.node, f.Time)
	}
	switch {
	case f.Time > s.begins.Time && kind == provenance.Missing && !x.isFault(f.Relation):
		return x.add(about(provenance.NotYet, f))
	case at == nil && kind == provenance.Holds:
		return x.event(noFault, "%s held at time %d, which has no recorded step", x.tuple(f), f.Time)
	case at == nil:
		return x.event(noFault, "nothing matches %s at time %d, which has no recorded step", x.tuple(f), f.Time)
	case kind == provenance.Holds:
		return x.holds(at, f)
	}
	return x.missing(at, f)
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
