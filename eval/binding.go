package eval

import (
	"slices"

	"molly/dedalus/datalog"
)

// This file has helpers for packages that explain rule firings. A binding holds the values of a
// rule's variables, with the zero Value for unbound ones.

// BindByEqualities binds variables by following chains of equalities.
func BindByEqualities(rule *datalog.Rule, vars []datalog.Value) {
	for again := slices.Contains(vars, datalog.Value{}); again; {
		again = false
		for i := range rule.Body {
			again = bindByEquality(&rule.Body[i], vars) || again
		}
	}
}

func bindByEquality(l *datalog.Literal, vars []datalog.Value) bool {
	if l.Kind != datalog.Comparison || l.Op != datalog.Equal {
		return false
	}
	return bindVariable(l.Left, l.Right, vars) || bindVariable(l.Right, l.Left, vars)
}

func bindVariable(t, from datalog.Term, vars []datalog.Value) bool {
	if t.Kind != datalog.Variable || vars[t.Var].Type() != datalog.Unknown {
		return false
	}
	v, ok := Compute(from, vars)
	if ok {
		vars[t.Var] = v
	}
	return ok
}

// Known reports whether all variables of a term are bound. It is false for a wildcard.
func Known(t datalog.Term, vars []datalog.Value) bool {
	all := t.Kind != datalog.Wildcard
	t.Variables(func(v datalog.VarID) { all = all && vars[v].Type() != datalog.Unknown })
	return all
}

// Pattern returns an atom's arguments under a binding. Zero values match anything.
func Pattern(a *datalog.Atom, vars []datalog.Value) []datalog.Value {
	pattern := make([]datalog.Value, len(a.Args))
	for i, t := range a.Args {
		if v, ok := Compute(t, vars); ok {
			pattern[i] = v
		}
	}
	return pattern
}

// Shown returns the rule with its bound variables replaced by their values, for printing.
func Shown(r *datalog.Rule, vars []datalog.Value) *datalog.Rule {
	s := *r
	s.Vars = ShownVars(r, vars)
	return &s
}

// ShownVars returns the value of each bound variable as text, and the name of each unbound one.
func ShownVars(r *datalog.Rule, vars []datalog.Value) []string {
	names := slices.Clone(r.Vars)
	for i, v := range vars {
		if v.Type() != datalog.Unknown {
			names[i] = v.String()
		}
	}
	return names
}
