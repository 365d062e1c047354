package provenance

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
)

// This file explains base facts: program facts, optional inputs and built-in relations.

// given adds the base facts that establish a Holds goal.
func (b *builder) given(id NodeID) {
	n := b.graph.Nodes[id]
	for _, f := range b.statements(n.Fact) {
		b.child(id, about(Given, Goal{f}))
	}
	for _, i := range b.clauses.inputs.matching(n.Fact) {
		if f := b.input(i, n.Goal); b.run.Scenario.Has(f) {
			supplied := about(Given, n.Goal)
			supplied.Pos, supplied.Fault = b.program.Inputs[i].Pos, f
			b.child(id, supplied)
		}
	}
	switch n.Relation {
	case b.program.Boot:
		boot := about(Given, n.Goal)
		for _, f := range b.run.Scenario.Of(failure.Outage) {
			if n.Args[0] == datalog.String(f.Node) && f.Until == n.Time {
				boot.Fault = f
			}
		}
		b.child(id, boot)
	case b.program.Member, b.program.Now:
		b.child(id, about(Given, n.Goal)) // a built-in fact, which no rule derives
	}
}

// statements returns the facts of the program that state a tuple at its time.
func (b *builder) statements(tuple datalog.Fact) (list []datalog.Fact) {
	for _, i := range b.clauses.facts.matching(tuple) {
		if f := b.program.Facts[i]; f.Time == tuple.Time {
			list = append(list, f)
		}
	}
	for _, i := range b.clauses.lasting.matching(tuple) {
		if f := b.program.Lasting[i]; f.Time <= tuple.Time {
			f.Time = tuple.Time
			list = append(list, f)
		}
	}
	return list
}

// input returns the scenario entry by which the program's i-th optional input would supply the
// goal, or the zero Fault.
func (b *builder) input(i int, g Goal) failure.Fault {
	in := &b.program.Inputs[i]
	if in.Relation != g.Relation || datalog.CompareTuples(in.Args, g.Args) != 0 {
		return failure.Fault{}
	}
	return b.run.Spec.Inputs.At(i, g.Time)
}

// notGiven explains why a base fact that holds in some other scenario is absent: the input does
// not occur, or its node is down.
func (b *builder) notGiven(id NodeID) {
	n := b.graph.Nodes[id]
	offered := b.statements(n.Fact) != nil
	for _, i := range b.clauses.inputs.matching(n.Fact) {
		f := b.input(i, n.Goal)
		if f == (failure.Fault{}) || !slices.Contains(b.program.Inputs[i].Times, n.Time) {
			continue
		}
		offered = true
		if !b.run.Scenario.Has(f) {
			unchosen := about(Unchosen, n.Goal)
			unchosen.Pos, unchosen.Fault, unchosen.Possible = b.program.Inputs[i].Pos, f, true
			b.child(id, unchosen)
			return // whether the node is also down is irrelevant
		}
	}
	builtin := n.Relation == b.program.Member || n.Relation == b.program.Now || (n.Relation == b.program.Boot && n.Time == 1)
	if offered || builtin {
		b.down(id, n.Args[0], n.Time)
	}
	if n.Relation == b.program.Boot && n.Time > 1 {
		noRestart := about(NoRule, n.Goal)
		noRestart.Possible = true
		b.child(id, noRestart)
	}
}

// notTaken explains the absence of an input that a may rule or a fault rule offers in the run. It reads
// the offer from the run, because the program of a single run may not list the input.
func (b *builder) notTaken(id NodeID) {
	n := b.graph.Nodes[id]
	rule := b.program.Relations[n.Relation].Choice
	if rule == nil || !rule.Optional || isPattern(n.Args) {
		return
	}
	options, _ := b.program.Lookup(rule.Options)
	if _, offered := b.run.Find(options, n.Time, n.Args); !offered {
		return
	}
	unchosen := about(Unchosen, n.Goal)
	unchosen.Pos, unchosen.Fault = rule.Pos, b.program.OptionFault(n.Relation, n.Args, n.Time)
	if listed, err := b.run.Spec.Inputs.Find(unchosen.Fault); err == nil {
		unchosen.Fault = listed
	}
	b.child(id, unchosen)
}

// seenFault returns the fault that a crash or outage tuple describes.
func seenFault(p *datalog.Program, f datalog.Fact) failure.Fault {
	node, from := f.Args[1].Text(), int(f.Args[2].Number())
	if f.Relation == p.Outage {
		return failure.OutageOf(node, from, int(f.Args[3].Number()))
	}
	return failure.CrashAt(node, from)
}
