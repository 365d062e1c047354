package dedalus

import "molly/datalog"

// Types are inferred by unification. Every column and every rule variable is a union-find node, and
// nodes that are compared or joined are merged. Each class records its type, once known, and the
// evidence for it.

// node is a column or a variable, by number.
type node int

// evidence is a source position that determines a type.
type evidence struct {
	typ  datalog.Type
	at   span
	note string // the note to show there
}

// typeInference is the state of the unification.
//
// Invariant: parent[n] ≤ n, and evidence[n] is valid only for roots.
type typeInference struct {
	parent   []node
	evidence []evidence
}

func (t *typeInference) add() node {
	n := node(len(t.parent))
	t.parent = append(t.parent, n)
	t.evidence = append(t.evidence, evidence{})
	return n
}

func (t *typeInference) root(n node) node {
	for t.parent[n] != n {
		t.parent[n] = t.parent[t.parent[n]]
		n = t.parent[n]
	}
	return n
}

func (t *typeInference) typeOf(n node) datalog.Type { return t.evidence[t.root(n)].typ }

func (t *typeInference) learn(n node, e evidence) {
	if r := t.root(n); t.evidence[r].typ == datalog.Unknown {
		t.evidence[r] = e
	}
}
