package view

import (
	"cmp"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/provenance"
)

// affectedRelations marks the relations that depend on an event, a message or a crash, or, if nodes
// can restart, on state that a restart erases.
func affectedRelations(run *eval.Run, events []bool) []bool {
	p := run.Program()
	affected := slices.Clone(events)
	for _, r := range []datalog.RelID{p.Crash, p.Outage} {
		if r != datalog.NoRelation {
			affected[r] = true
		}
	}
	for _, in := range p.Inputs {
		affected[in.Relation] = true
	}
	for _, f := range slices.Concat(p.Facts, p.Lasting) {
		if f.Time > 1 {
			affected[f.Relation] = true
		}
	}
	for changed := true; changed; {
		changed = false
		for _, r := range p.Rules {
			reads := func(l datalog.Literal) bool { return l.Kind != datalog.Comparison && affected[l.Atom.Relation] }
			if !affected[r.Head.Relation] && (r.Timing == datalog.Asynchronous ||
				(r.Timing == datalog.Inductive && run.Spec.Restarts > 0) || slices.ContainsFunc(r.Body, reads)) {
				affected[r.Head.Relation], changed = true, true
			}
		}
	}
	return affected
}

// suppliesPayload reports whether a tuple of the initial state is the only premise of a message that
// has one of its values, other than a node. A request that is stored from the start is such a tuple.
func (b *tupleBuilder) suppliesPayload(premise provenance.NodeID, siblings []provenance.NodeID) bool {
	n := b.graph.Node(premise)
	r := b.graph.Program.Relations[n.Relation]
	initial := func(f datalog.Fact) bool { return f.Relation == n.Relation }
	if b.affected[n.Relation] || r.For != "" || b.hidden(r.Name) || !slices.ContainsFunc(b.graph.Program.Facts, initial) {
		return false
	}
	var sent, others []datalog.Value
	for _, id := range siblings {
		if s := b.graph.Node(id); s.Kind == provenance.Arrived {
			sent = s.Args
		} else if s.Kind == provenance.Holds && id != premise {
			others = append(others, s.Args...)
		}
	}
	return slices.ContainsFunc(n.Args, func(v datalog.Value) bool {
		return slices.Contains(sent, v) && !slices.Contains(others, v) && !isNode(b.run.Nodes(), v)
	})
}

// trigger selects the premise at which a message starts, whatever their order in the rule: the one
// that holds in the fewest rounds, and preferably not the one that only supplies the receiver.
func (b *tupleBuilder) trigger(children []provenance.NodeID) (id provenance.NodeID, found bool) {
	p := b.graph.Program
	var premises []provenance.NodeID
	var receiver datalog.Value
	for _, c := range children {
		if n := b.graph.Node(c); n.Kind == provenance.Arrived {
			receiver = n.To
		} else if n.Kind == provenance.Holds && !slices.Contains(b.Hide, p.Relations[n.Relation].Name) {
			premises = append(premises, c)
		}
	}
	if premises == nil {
		return id, false
	}
	return slices.MinFunc(premises, func(i, j provenance.NodeID) int {
		x, y := b.graph.Node(i), b.graph.Node(j)
		return cmp.Or(
			falseFirst(p.Relations[x.Relation].For != "", p.Relations[y.Relation].For != ""),
			falseFirst(x.Relation == p.Now, y.Relation == p.Now),
			roundsOf(b.run, x.Fact)-roundsOf(b.run, y.Fact),
			falseFirst(slices.Contains(x.Args, receiver), slices.Contains(y.Args, receiver)),
			cmp.Compare(p.FormatFact(x.Fact), p.FormatFact(y.Fact)),
		)
	}), true
}

func falseFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case b:
		return -1
	}
	return 1
}

// roundsOf counts the rounds in which a tuple holds.
func roundsOf(run *eval.Run, tuple datalog.Fact) (rounds int) {
	for time := 1; time <= run.EOT(); time++ {
		if _, holds := run.Find(tuple.Relation, time, tuple.Args); holds {
			rounds++
		}
	}
	return rounds
}
