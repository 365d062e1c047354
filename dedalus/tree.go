package dedalus

import (
	"slices"

	"molly/datalog"
	"molly/dedalus/syntax"
)

// The syntax tree that the checks walk. Names are unresolved, and every node has a source position.

// expr is an argument of an atom, a column of a head or a side of a comparison.
type expr struct {
	span
	kind        datalog.TermKind
	name        string        // set for a variable
	value       datalog.Value // set for a constant
	op          datalog.Operator
	left, right *expr // the operands of an arithmetic expression
}

// column is a column of a head: an expression, or an aggregate of a variable.
type column struct {
	aggregate datalog.Aggregate
	*expr
	function span   // the position of the aggregate's name
	choose   bool   // the aggregate is choose, which the checks treat as min
	tuple    bool   // the aggregate has several variables, as in max<T, I>
	star     bool   // it is written *
	label    *named // the column name of a named argument, or nil
}

// timeSuffix is the annotation after an @. The zero value means none.
type timeSuffix struct {
	span
	word string // the text after the @, such as "next" or "3"
	time int    // the absolute time, if it is one
	// For a time range, ranged is set, and until is its end or 0 if it is open.
	ranged bool
	until  int
	whole  span // the position of the whole range, such as 2..5
}

func (m timeSuffix) given() bool { return m.word != "" }

// open reports whether the annotation is a time range without an end, as in p(1)@2.. for a fact.
func (m timeSuffix) open() bool { return m.ranged && m.until == 0 }

// last returns the end of the range, or the single time.
func (m timeSuffix) last() int {
	if m.ranged {
		return m.until
	}
	return m.time
}

// atom is a relation applied to arguments in a body.
type atom struct {
	span // the position of the name
	name string
	args []*expr
	// labels has the column name of each argument, or nil for a positional one.
	labels []*named
	when   timeSuffix
	role   bool // the name is a role
}

// literal is a premise; atom is nil in a comparison.
type literal struct {
	span
	kind        datalog.LiteralKind
	atom        *atom
	op          datalog.CompareOp
	left, right *expr
	tuple       int    // the number of literals, from this one on, that form a tuple comparison
	count       *count // the count that contains the literal, or nil
}

// clause is a fact, an input or a rule.
type clause struct {
	span        // the position of the head's name
	name        string
	cols        []column
	when        timeSuffix
	fact        bool           // a fact or an input
	may         bool           // an input or a may rule
	fault       bool           // a may rule that declares a fault
	deletes     bool           // a rule that deletes the tuples of its head
	everywhere  bool           // a fact or an input whose location is *
	limit       *expr          // what follows "up to", or nil
	defaultOf   *declaration   // set if the fact stands for the default of a declaration
	defaultAt   *named         // the role whose nodes have that default, or nil for all nodes
	timing      datalog.Timing // set only for a rule
	body        []*literal     // the premises, followed by those inside count<…> expressions
	counts      []*count
	heads       []*clause        // the clauses of all heads of the rule, if it has several
	branches    []*syntax.Branch // the branch that it takes in each disjunction of its rule
	variants    []*clause        // the clauses of this head for all combinations of branches, if there are several
	namedSender bool             // the source has _ in place of the variable at its location
	delivers    bool             // a generated rule that stands for the arrival of a message
	last        span             // the last token before the semicolon
	rows        []*row           // the compactly stored facts between this clause and the next
}

// sameTerm reports whether two terms are syntactically equal. Wildcards are never equal.
func sameTerm(a, b *expr) bool {
	if a.kind != b.kind {
		return false
	}
	switch a.kind {
	case datalog.Variable:
		return a.name == b.name
	case datalog.Constant:
		return a.value == b.value
	case datalog.Expression:
		return a.op == b.op && sameTerm(a.left, b.left) && sameTerm(a.right, b.right)
	default:
		return false
	}
}

// leaves calls yield for each variable, constant and wildcard of e, from left to
// right.
func (e *expr) leaves(yield func(*expr)) {
	if e.kind == datalog.Expression {
		e.left.leaves(yield)
		e.right.leaves(yield)
		return
	}
	yield(e)
}

// variables calls yield for each variable of e, from left to right.
func (e *expr) variables(yield func(*expr)) {
	e.leaves(func(l *expr) {
		if l.kind == datalog.Variable {
			yield(l)
		}
	})
}

// aggregates reports whether the head has an aggregate.
func (c *clause) aggregates() bool {
	return slices.ContainsFunc(c.cols, func(col column) bool { return col.aggregate != datalog.NoAggregate })
}

// eachVariable calls yield for every occurrence of a variable in the clause, in source order.
func (c *clause) eachVariable(yield func(*expr)) {
	c.exprs(func(e *expr) { e.variables(yield) })
}

// atoms calls yield for each atom of the body, with whether it is negated.
func (c *clause) atoms(yield func(a *atom, negated bool)) {
	for _, l := range c.body {
		if l.atom != nil {
			yield(l.atom, l.kind == datalog.Negative)
		}
	}
}

// exprs calls yield for every expression of the clause, in the order of the text.
func (c *clause) exprs(yield func(*expr)) {
	for _, col := range c.cols {
		yield(col.expr)
	}
	if c.limit != nil {
		yield(c.limit)
	}
	for _, l := range c.body {
		l.exprs(yield)
	}
	for _, k := range c.counts {
		yield(k.variable)
	}
}

func (l *literal) exprs(yield func(*expr)) {
	if l.atom == nil {
		yield(l.left)
		yield(l.right)
		return
	}
	for _, a := range l.atom.args {
		yield(a)
	}
}
