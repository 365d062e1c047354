package dedalus

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/node"
	"molly/provenance"
)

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

// missing returns the goal for a pattern that nothing matches at a step. If the observer can read it
// from only one node, it belongs to the step of that node.
func (x *explainer) missing(s *step, f datalog.Fact) provenance.NodeID {
	if !x.isFault(f.Relation) && s.node == x.observer() {
		if global, local := x.derives(f.Relation); local && !global && len(x.sources(s, f)) == 1 {
			return x.absentAtNodes(s, f)[0]
		}
	}
	return x.goal(provenance.Missing, s, f)
}

// missingStep explains the absence of a pattern at a time at which its node took no step.
func (x *explainer) missingStep(n, time int, f datalog.Fact) provenance.NodeID {
	f.Time = time
	id := x.add(about(provenance.Missing, f))
	if status := x.world.Status(n); status != node.Up {
		x.link(id, x.event(noFault, "%s took no step at time %d; it is %v", x.names[n], time, status))
	} else {
		x.link(id, x.event(noFault, "%s took no step at time %d; its next step is at time %d", x.names[n], time, Of(x.world, n).next.Time))
	}
	return id
}

// whyNot adds the failed derivations of a pattern at a step.
func (x *explainer) whyNot(s *step, f datalog.Fact, id provenance.NodeID) {
	if !x.isFault(f.Relation) {
		x.failedRules(s, f, id)
	}
	purpose := x.target.program.Relations[f.Relation].Purpose
	if purpose == datalog.OccursHelper || purpose == datalog.ChoiceHelper {
		x.child(id, about(provenance.Unchosen, f))
	} else if !x.isExplained(id) {
		x.child(id, about(provenance.NoRule, f))
	}
}

// failedRules explains why no rule derives a pattern for a step.
func (x *explainer) failedRules(s *step, f datalog.Fact, id provenance.NodeID) {
	p, observing := x.target.program, s.node == x.observer()
	if s.down {
		x.link(id, x.down(s.node, s.begins.Time))
	}
	var senders []*datalog.Rule
	for r := range p.Rules {
		rule := &p.Rules[r]
		switch {
		case rule.Head.Relation != f.Relation || x.isGlobal(rule) != observing:
		case rule.Timing == datalog.Inductive:
			if before := x.before(s); before != nil && x.blocked(before, rule, f, id) {
				x.link(x.child(id, ofRule(provenance.Blocked, rule.ID, before)), x.discarded(s, rule))
			}
		case s.down:
		case rule.Timing == datalog.Asynchronous:
			senders = append(senders, rule)
		case x.blocked(s, rule, f, id):
			x.link(x.child(id, ofRule(provenance.Blocked, rule.ID, s)), x.discarded(s, rule))
		}
	}
	if senders != nil {
		x.unreceived(s, senders, f, id)
	}
	if _, local := x.derives(f.Relation); observing && local {
		x.link(id, x.absentAtNodes(s, f)...)
	}
}

// down describes the outage of a node at a time.
func (x *explainer) down(n, time int) provenance.NodeID {
	fault, _ := x.outage(n, time)
	if fault.Kind == failure.Crash {
		return x.event(fault, "%s has been down since time %d", fault.Node, fault.Time)
	}
	down := about(provenance.Down, datalog.Fact{Time: time})
	down.From, down.Fault = datalog.String(fault.Node), fault
	return x.add(down)
}

// discarded explains why a step lacks the head of a rule whose premises hold.
func (x *explainer) discarded(s *step, rule *datalog.Rule) provenance.NodeID {
	stable := slices.Contains(x.target.program.Stable, rule.Head.Relation)
	switch {
	case rule.Timing == datalog.Inductive && !stable && (s.down || s.begins.Boot):
		fault, _ := x.outage(s.node, x.before(s).begins.Time+1)
		return x.event(fault, "%s has crashed since, and the relation is not stable", x.names[s.node])
	case rule.Aggregates():
		return x.event(noFault, "the aggregate has a different value")
	}
	return x.event(noFault, "the node's state was replaced since")
}

// blocked adds the failed derivations of a pattern by a rule in a step that satisfy the most premises.
// If some binding satisfies all of them, it adds nothing and returns true.
func (x *explainer) blocked(s *step, rule *datalog.Rule, f datalog.Fact, parent provenance.NodeID) (fires bool) {
	if !x.load(s) {
		return false
	}
	searched := *rule
	if s.node == x.observer() {
		searched.Location = nil // the observer evaluates the rule for every location
	}
	failed, fires := provenance.FailedDerivations(provenance.LocalStep{
		Program: x.target.program, Node: x.names[s.node], Time: s.begins.Time,
		Tuples: func(pattern datalog.Fact) [][]datalog.Value { return x.tuples(s.node, pattern) },
	}, &searched, f.Args)
	if fires {
		return true
	}
	for _, premises := range failed {
		id := x.child(parent, ofRule(provenance.Blocked, rule.ID, s))
		for _, premise := range premises {
			x.link(id, x.failing(s, premise))
		}
	}
	return false
}

// failing explains why a premise fails in a step.
func (x *explainer) failing(s *step, premise provenance.FailedPremise) provenance.NodeID {
	pattern := premise.Pattern
	switch premise.Kind {
	case provenance.Holds:
		pattern.Args = x.tuples(s.node, pattern)[0]
		return x.premise(s, pattern, provenance.Holds)
	case provenance.Missing:
		return x.premise(s, pattern, provenance.Missing)
	}
	leaf := about(premise.Kind, pattern)
	leaf.Text = premise.Text
	return x.add(leaf)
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
