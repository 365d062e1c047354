package datalog

import "math"

// RelID numbers the relations of a program: an index into Program.Relations.
type RelID int

// NoRelation marks an absent relation.
const NoRelation RelID = -1

// VarID numbers the variables of one rule: an index into Rule.Vars.
type VarID int

// TermKind distinguishes variables, constants, wildcards and expressions.
type TermKind uint8

// The kinds of terms.
const (
	Variable TermKind = iota
	Constant
	Wildcard
	Expression
)

// Operator is an arithmetic operator.
type Operator byte

// The arithmetic operators; Div truncates and Rem has the sign of the dividend.
const (
	Add Operator = '+'
	Sub Operator = '-'
	Mul Operator = '*'
	Div Operator = '/'
	Rem Operator = '%'
)

// Term is an argument of an atom or a side of a comparison.
type Term struct {
	Kind  TermKind
	Var   VarID // of a Variable
	Value Value // of a Constant
	// The operator and operands of an Expression.
	Op          Operator
	Left, Right *Term
}

// Variables calls yield for each variable in t, from left to right, with
// repetitions.
func (t Term) Variables(yield func(VarID)) {
	switch t.Kind {
	case Variable:
		yield(t.Var)
	case Expression:
		t.Left.Variables(yield)
		t.Right.Variables(yield)
	}
}

// Aggregate is an aggregate function of a rule's head.
type Aggregate uint8

// The aggregates. NoAggregate marks an ordinary column, by which the others are
// grouped.
const (
	NoAggregate Aggregate = iota
	Count
	Sum
	Min
	Max
)

func (a Aggregate) String() string {
	return [...]string{"", "count", "sum", "min", "max"}[a]
}

// HeadTerm is a column of a rule's head: a term, or an aggregate of a variable.
type HeadTerm struct {
	Aggregate Aggregate
	Term      Term // a Variable if Aggregate is set
}

// Divides reports whether the right operand is a divisor.
func (op Operator) Divides() bool { return op == Div || op == Rem }

// Apply returns x op y, which wraps on overflow. It reports false for a division by zero.
func (op Operator) Apply(x, y int64) (int64, bool) {
	switch {
	case op == Add:
		return x + y, true
	case op == Sub:
		return x - y, true
	case op == Mul:
		return x * y, true
	case y == 0:
		return 0, false
	case op == Div:
		return x / y, true
	}
	return x % y, true
}

// Overflows reports whether x op y does not fit in 64 bits.
func (op Operator) Overflows(x, y int64) bool {
	n, _ := op.Apply(x, y)
	switch op {
	case Add:
		return n > x != (y > 0)
	case Sub:
		return n < x != (y > 0)
	case Mul:
		return x != 0 && (n/x != y || (x == -1 && y == math.MinInt64))
	}
	return op == Div && x == math.MinInt64 && y == -1
}
