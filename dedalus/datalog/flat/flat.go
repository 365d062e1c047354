// Package flat flattens rules for export to other engines. Each expression becomes a literal that
// binds a variable, so that atoms, comparisons and heads contain only variables and constants. The
// meaning and the body order are preserved.
//
// A rule instance with an undefined expression does not exist. The binding literal is always in the
// body, even for an expression in a negation or the head, so an engine only has to let it fail.
package flat

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
)

// Kind tells the four kinds of literals apart.
type Kind uint8

// The kinds of literals.
const (
	Positive   Kind = iota // Atom
	Negative               // not Atom
	Comparison             // Left Op Right
	Computed               // Result is Left Operator Right
)

// Literal is a premise of a flat rule. Its terms are variables and constants, and
// wildcards inside atoms.
type Literal struct {
	Kind        Kind
	Atom        datalog.Atom
	Op          datalog.CompareOp
	Operator    datalog.Operator
	Result      datalog.VarID
	Left, Right datalog.Term
}

// Rule is a flat rule.
//
// Invariant: Vars begins with the variables of the rule that was made flat, no two have the
// same name, and Types has a type for each.
type Rule struct {
	Vars  []string
	Types []datalog.Type
	Body  []Literal
	Head  []datalog.HeadTerm

	results []datalog.VarID // variables that hold computed values
	taken   map[string]bool // the names in Vars, and what Fresh returned
}

// New flattens a rule. results are variables that the body's equalities compute; they are renamed
// like the added ones, Result1, Result2, … in body order.
func New(p *datalog.Program, r *datalog.Rule, results ...datalog.VarID) *Rule {
	f := &Rule{Vars: slices.Clone(r.Vars), Types: p.VariableTypes(r), results: results, taken: map[string]bool{}}
	for i, v := range r.Vars {
		f.taken[v] = !slices.Contains(results, datalog.VarID(i))
	}
	for _, l := range r.Body {
		switch l.Kind {
		case datalog.Positive:
			f.atom(Positive, l.Atom)
		case datalog.Negative:
			f.atom(Negative, l.Atom)
		case datalog.Comparison:
			f.comparison(l)
		}
	}
	for _, a := range r.Head.Args {
		f.Head = append(f.Head, datalog.HeadTerm{Aggregate: a.Aggregate, Term: f.simple(a.Term)})
	}
	return f
}

// Fresh reserves and returns an unused variable name.
func (f *Rule) Fresh(name string) string {
	for f.taken[name] {
		name += "_"
	}
	f.taken[name] = true
	return name
}

// Type is the type of a term of the rule.
func (f *Rule) Type(t datalog.Term) datalog.Type { return t.Type(f.Types) }

func (f *Rule) atom(kind Kind, a datalog.Atom) {
	args := make([]datalog.Term, len(a.Args))
	for i, t := range a.Args {
		args[i] = f.simple(t)
	}
	a.Args = args
	f.Body = append(f.Body, Literal{Kind: kind, Atom: a})
}

// comparison adds a comparison. An equality of a variable with an expression is how the
// variable is computed.
func (f *Rule) comparison(l datalog.Literal) {
	left, right := l.Left, l.Right
	if l.Op == datalog.Equal && left.Kind == datalog.Expression {
		left, right = right, left
	}
	if l.Op == datalog.Equal && left.Kind == datalog.Variable && right.Kind == datalog.Expression {
		if slices.Contains(f.results, left.Var) {
			f.Vars[left.Var] = f.result()
		}
		f.compute(left.Var, right)
		return
	}
	f.Body = append(f.Body, Literal{Kind: Comparison, Op: l.Op, Left: f.simple(left), Right: f.simple(right)})
}

// simple returns a term without operators that has t's value.
func (f *Rule) simple(t datalog.Term) datalog.Term {
	if t.Kind != datalog.Expression {
		return t
	}
	f.Vars = append(f.Vars, f.result())
	f.Types = append(f.Types, datalog.Integer)
	v := datalog.VarID(len(f.Vars) - 1)
	f.compute(v, t)
	return datalog.Term{Kind: datalog.Variable, Var: v}
}

// result returns the next name for a result.
func (f *Rule) result() string {
	n := 1
	for f.taken[fmt.Sprint("Result", n)] {
		n++
	}
	return f.Fresh(fmt.Sprint("Result", n))
}

// compute adds the literal that gives a variable an expression's value, after those of
// its parts.
func (f *Rule) compute(v datalog.VarID, t datalog.Term) {
	left, right := f.simple(*t.Left), f.simple(*t.Right)
	f.Body = append(f.Body, Literal{Kind: Computed, Result: v, Operator: t.Op, Left: left, Right: right})
}
