package provenance

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
)

// This file explains outages. While a node is down, its stable tuples persist, and its rules do
// not fire unless they only serve invariants.

// isStorageRule reports whether a rule is the implicit one that carries stable tuples through an
// outage.
func (b *builder) isStorageRule(rule *datalog.Rule) bool { return rule.ID >= len(b.program.Rules) }

// down adds a Down child if the location is down at that time, and reports whether it is.
func (b *builder) down(parent NodeID, location datalog.Value, time int) bool {
	f, down := b.run.Scenario.OutageAt(location.Text(), time)
	if !down || !b.isNode(location) {
		return false
	}
	n := about(Down, Goal{datalog.Fact{Time: time}})
	n.From, n.Fault, n.Possible = location, f, true
	b.child(parent, n)
	return true
}

// isMissed reports whether a fact of the program does not hold because its node is down.
func (b *builder) isMissed(f datalog.Fact) bool {
	_, down := b.run.Scenario.OutageAt(f.Args[0].Text(), f.Time)
	if !down || f.Time > b.run.Spec.EOT {
		return false
	}
	// A ghost holds despite the outage, and so does a tuple that is already on disk.
	_, holds := b.run.Find(f.Relation, f.Time, f.Args)
	return !holds
}

// up adds an Up child for a location and time.
func (b *builder) up(parent NodeID, location datalog.Value, time int) {
	n := about(Up, Goal{datalog.Fact{Time: time}})
	n.From = location
	b.child(parent, n)
}

// location returns the node at which a rule fires under a binding. If the rule has no location
// term, it returns head, the location of the derived tuple.
func location(rule *datalog.Rule, vars []datalog.Value, head datalog.Value) datalog.Value {
	if rule.Location == nil {
		return head
	}
	v, _ := eval.Compute(*rule.Location, vars)
	return v
}

// observes reports whether a rule only serves invariants, and so fires even at a node that is
// down.
func (b *builder) observes(rule *datalog.Rule) bool {
	return (rule.Timing == datalog.Deductive && b.observerOnly[rule.Head.Relation]) || b.program.GhostRule(rule)
}

// stopped reports whether a rule whose premises hold fails because a node is down or, for a stable
// storage rule, because it is up.
func (b *builder) stopped(rule *datalog.Rule, vars []datalog.Value, head datalog.Value, time, then int) bool {
	down := func(node datalog.Value, at int) bool {
		_, down := b.run.Scenario.OutageAt(node.Text(), at)
		return down && b.isNode(node)
	}
	switch {
	case b.run.Spec.Restarts == 0 || b.observes(rule):
		return false
	case b.isStorageRule(rule):
		return !down(head, time)
	case down(location(rule, vars, head), time):
		return true
	case rule.Timing == datalog.Asynchronous || !down(head, then):
		return false
	}
	stable := slices.Contains(b.program.Stable, rule.Head.Relation)
	return rule.Timing == datalog.Deductive || !stable || down(head, time)
}

// addOutage adds the Down or Up child that explains why [builder.stopped] holds for a rule. then is the
// time of the rule's head.
func (b *builder) addOutage(blocked NodeID, rule *datalog.Rule, vars []datalog.Value, head datalog.Value, time, then int) {
	switch {
	case b.run.Spec.Restarts == 0 || b.observes(rule):
	case b.isStorageRule(rule):
		b.up(blocked, head, time)
	case b.down(blocked, location(rule, vars, head), time):
	case rule.Timing != datalog.Asynchronous:
		b.down(blocked, head, then)
	}
}
