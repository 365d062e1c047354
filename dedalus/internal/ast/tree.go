// Package ast holds the syntax tree that the passes check and rewrite.
package ast

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/syntax"
)

// The syntax tree that the checks walk. Names are unresolved, and every node has a source position.

// Expr is an argument of an atom, a column of a head or a side of a comparison.
type Expr struct {
	Span
	Kind        datalog.TermKind
	Name        string        // set for a variable
	Value       datalog.Value // set for a constant
	Op          datalog.Operator
	Left, Right *Expr // the operands of an arithmetic expression
}

// Column is a column of a head: an expression, or an aggregate of a variable.
type Column struct {
	Aggregate datalog.Aggregate
	*Expr
	Function Span   // the position of the aggregate's name
	Choose   bool   // the aggregate is choose, which the checks treat as min
	Tuple    bool   // the aggregate has several variables, as in max<T, I>
	Star     bool   // it is written *
	Label    *Named // the column name of a named argument, or nil
}

// TimeSuffix is the annotation after an @. The zero value means none.
type TimeSuffix struct {
	Span
	Word string // the text after the @, such as "next" or "3"
	Time int    // the absolute time, if it is one
	// For a time range, ranged is set, and until is its end or 0 if it is open.
	Ranged bool
	Until  int
	Whole  Span // the position of the whole range, such as 2..5
}

// Given reports whether there is an annotation.
func (m TimeSuffix) Given() bool { return m.Word != "" }

// Open reports whether the annotation is a time range without an end, as in p(1)@2.. for a fact.
func (m TimeSuffix) Open() bool { return m.Ranged && m.Until == 0 }

// Last returns the end of the range, or the single time.
func (m TimeSuffix) Last() int {
	if m.Ranged {
		return m.Until
	}
	return m.Time
}

// Atom is a relation applied to arguments in a body.
type Atom struct {
	Span // the position of the name
	Name string
	Args []*Expr
	// Labels has the column name of each argument, or nil for a positional one.
	Labels []*Named
	When   TimeSuffix
	Role   bool // the name is a role
}

// Literal is a premise; atom is nil in a comparison.
type Literal struct {
	Span
	Kind        datalog.LiteralKind
	Atom        *Atom
	Op          datalog.CompareOp
	Left, Right *Expr
	Tuple       int    // the number of literals, from this one on, that form a tuple comparison
	Count       *Count // the count that contains the literal, or nil
}

// Clause is a fact, an input or a rule.
type Clause struct {
	Span        // the position of the head's name
	Name        string
	Cols        []Column
	When        TimeSuffix
	Fact        bool           // a fact or an input
	May         bool           // an input or a may rule
	Fault       bool           // a may rule that declares a fault
	Deletes     bool           // a rule that deletes the tuples of its head
	Everywhere  bool           // a fact or an input whose location is *
	Limit       *Expr          // what follows "up to", or nil
	DefaultOf   *Declaration   // set if the fact stands for the default of a declaration
	DefaultAt   *Named         // the role whose nodes have that default, or nil for all nodes
	Timing      datalog.Timing // set only for a rule
	Body        []*Literal     // the premises, followed by those inside count<…> expressions
	Timer       *Timer         // or nil
	Counts      []*Count
	Heads       []*Clause        // the clauses of all heads of the rule, if it has several
	Branches    []*syntax.Branch // the branch that it takes in each disjunction of its rule
	Variants    []*Clause        // the clauses of this head for all combinations of branches, if there are several
	NamedSender bool             // the source has _ in place of the variable at its location
	Delivers    bool             // a generated rule that stands for the arrival of a message
	Last        Span             // the last token before the semicolon
	Rows        []*Row           // the compactly stored facts between this clause and the next
}

// SameTerm reports whether two terms are syntactically equal. Wildcards are never equal.
func SameTerm(a, b *Expr) bool {
	if a.Kind != b.Kind {
		return false
	}
	switch a.Kind {
	case datalog.Variable:
		return a.Name == b.Name
	case datalog.Constant:
		return a.Value == b.Value
	case datalog.Expression:
		return a.Op == b.Op && SameTerm(a.Left, b.Left) && SameTerm(a.Right, b.Right)
	default:
		return false
	}
}

// Leaves calls yield for each variable, constant and wildcard of e, from left to
// right.
func (e *Expr) Leaves(yield func(*Expr)) {
	if e.Kind == datalog.Expression {
		e.Left.Leaves(yield)
		e.Right.Leaves(yield)
		return
	}
	yield(e)
}

// Variables calls yield for each variable of e, from left to right.
func (e *Expr) Variables(yield func(*Expr)) {
	e.Leaves(func(l *Expr) {
		if l.Kind == datalog.Variable {
			yield(l)
		}
	})
}

// Aggregates reports whether the head has an aggregate.
func (c *Clause) Aggregates() bool {
	return slices.ContainsFunc(c.Cols, func(col Column) bool { return col.Aggregate != datalog.NoAggregate })
}

// EachVariable calls yield for every occurrence of a variable in the clause, in source order.
func (c *Clause) EachVariable(yield func(*Expr)) {
	c.Exprs(func(e *Expr) { e.Variables(yield) })
}

// Atoms calls yield for each atom of the body, with whether it is negated.
func (c *Clause) Atoms(yield func(a *Atom, negated bool)) {
	for _, l := range c.Body {
		if l.Atom != nil {
			yield(l.Atom, l.Kind == datalog.Negative)
		}
	}
}

// Exprs calls yield for every expression of the clause, in the order of the text.
func (c *Clause) Exprs(yield func(*Expr)) {
	for _, col := range c.Cols {
		yield(col.Expr)
	}
	if c.Limit != nil {
		yield(c.Limit)
	}
	for _, l := range c.Body {
		l.Exprs(yield)
	}
	for _, k := range c.Counts {
		for _, v := range k.Variables {
			yield(v)
		}
	}
	if c.Timer != nil {
		yield(c.Timer.After)
		yield(c.Timer.Every)
	}
}

// Exprs calls yield for the arguments or the sides of the premise.
func (l *Literal) Exprs(yield func(*Expr)) {
	if l.Atom == nil {
		yield(l.Left)
		yield(l.Right)
		return
	}
	for _, a := range l.Atom.Args {
		yield(a)
	}
}

// Count is the form count<M : premises> in a rule body. The rule's body also lists the count's
// premises, so that the checks of names, types and locations need no special case.
type Count struct {
	Variables []*Expr // their distinct combinations are counted
	Result    *Expr   // the generated variable that stands for the count's value
	Premises  []*Literal

	// The remaining fields are set by count.Scope.
	Shared  []*Expr           // the premises' variables that the rule also uses outside its counts
	Written map[string]string // the source names of the local variables that were renamed
	// Binds means that the rule cannot fire if its count<…> expression is 0, and that the count's
	// premises bind their own variables. The count then acts like a positive atom.
	Binds bool
}
