package dedalus

import "molly/datalog"

// Types are inferred by unification. Every column and every rule variable has a type variable, and
// those that are compared or joined are merged by union-find. Each class records its type, once
// known, and the evidence for it.

// typeVar is the union-find node for the type of a column or a rule variable.
type typeVar int

// evidence is a source position that determines a type.
type evidence struct {
	typ  datalog.Type
	at   span
	note string // the text of the diagnostic note for that position
}

// typeInference is the state of the unification.
//
// Invariant: parent[n] ≤ n, and evidence[n] is valid only for roots.
type typeInference struct {
	parent   []typeVar
	evidence []evidence
}

func (t *typeInference) add() typeVar {
	n := typeVar(len(t.parent))
	t.parent = append(t.parent, n)
	t.evidence = append(t.evidence, evidence{})
	return n
}

func (t *typeInference) root(n typeVar) typeVar {
	for t.parent[n] != n {
		t.parent[n] = t.parent[t.parent[n]]
		n = t.parent[n]
	}
	return n
}

func (t *typeInference) typeOf(n typeVar) datalog.Type { return t.evidence[t.root(n)].typ }

func (t *typeInference) learn(n typeVar, e evidence) {
	if r := t.root(n); t.evidence[r].typ == datalog.Unknown {
		t.evidence[r] = e
	}
}
