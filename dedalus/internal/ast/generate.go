package ast

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
)

// FreshName makes base unique with a numeric suffix if necessary, and adds the result to taken.
func FreshName(taken map[string]bool, base string) string {
	name := base
	for n := 2; taken[name]; n++ {
		name = fmt.Sprint(base, n)
	}
	taken[name] = true
	return name
}

// Expand replaces each clause by its rewriting, and keeps the compact facts in their place.
func Expand(list []*Clause, rewrite func(*Clause) []*Clause) (out []*Clause) {
	for _, c := range list {
		rows := c.Rows
		c.Rows = nil
		out = append(out, rewrite(c)...)
		out[len(out)-1].Rows = rows
	}
	return out
}

// Rule returns a deductive rule that belongs to the same head and branches as c.
func (c *Clause) Rule(name string, args []*Expr, body ...*Literal) *Clause {
	generated := c.Span.Rule(name, args, body...)
	generated.Branches = c.Branches
	return generated
}

// Rule returns a deductive rule at a source position.
func (s Span) Rule(name string, args []*Expr, body ...*Literal) *Clause {
	c := &Clause{Span: s, Name: name, Body: slices.Clip(body)}
	for _, e := range args {
		c.Cols = append(c.Cols, Column{Expr: e})
	}
	return c
}

// Premise returns an atom or a negated atom at this position.
func (s Span) Premise(kind datalog.LiteralKind, name string, args []*Expr) *Literal {
	return &Literal{Span: s, Kind: kind, Atom: &Atom{Span: s, Name: name, Args: args}}
}

// Variables returns n numbered variables.
func (s Span) Variables(prefix string, n int) (list []*Expr) {
	for i := range n {
		list = append(list, s.Variable(fmt.Sprint(prefix, i+1)))
	}
	return list
}

// Variable returns a variable at this position.
func (s Span) Variable(name string) *Expr { return &Expr{Span: s, Kind: datalog.Variable, Name: name} }

// Constant returns a constant at this position.
func (s Span) Constant(v datalog.Value) *Expr {
	return &Expr{Span: s, Kind: datalog.Constant, Value: v}
}

// Comparison returns a comparison at this position.
func (s Span) Comparison(left *Expr, op datalog.CompareOp, right *Expr) *Literal {
	return &Literal{Span: s, Kind: datalog.Comparison, Op: op, Left: left, Right: right}
}

// CompareTuples returns one comparison per column, which is enough for the static checks. Unless op
// is equality, the first literal records the number of columns, for later desugaring.
func CompareTuples(left []*Expr, op datalog.CompareOp, right []*Expr) (list []*Literal) {
	for i, l := range left {
		list = append(list, l.Comparison(l, op, right[i]))
	}
	if op != datalog.Equal {
		list[0].Tuple = len(list)
	}
	return list
}
