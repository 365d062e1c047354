package unit

import (
	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
)

// Types are inferred by unification. Every column and every rule variable has a type variable, and
// those that are compared or joined are merged by union-find. Each class records its type, once
// known, and the evidence for it.

// TypeVar is the union-find node for the type of a column or a rule variable.
type TypeVar int

// Evidence is a source position that determines a type.
type Evidence struct {
	Type datalog.Type
	At   ast.Span
	Note string // the text of the diagnostic note for that position
}

// TypeInference is the state of the unification.
//
// Invariant: parent[n] ≤ n, and evidence[n] is valid only for roots.
type TypeInference struct {
	Parent   []TypeVar
	Evidence []Evidence
}

// Add returns a new type variable.
func (t *TypeInference) Add() TypeVar {
	n := TypeVar(len(t.Parent))
	t.Parent = append(t.Parent, n)
	t.Evidence = append(t.Evidence, Evidence{})
	return n
}

// Root returns the representative of the variables that were unified with n.
func (t *TypeInference) Root(n TypeVar) TypeVar {
	for t.Parent[n] != n {
		t.Parent[n] = t.Parent[t.Parent[n]]
		n = t.Parent[n]
	}
	return n
}

// TypeOf returns the type of a variable, which can be unknown.
func (t *TypeInference) TypeOf(n TypeVar) datalog.Type { return t.Evidence[t.Root(n)].Type }

// Learn records evidence for the type of a variable.
func (t *TypeInference) Learn(n TypeVar, e Evidence) {
	if r := t.Root(n); t.Evidence[r].Type == datalog.Unknown {
		t.Evidence[r] = e
	}
}
