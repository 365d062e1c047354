package datalog

import "slices"

// Timing determines when a rule's head holds.
type Timing uint8

// A deductive head holds in the same round, an inductive one (@next) in the next round, and an
// asynchronous one (@async) at the receiver when the message arrives.
const (
	Deductive Timing = iota
	Inductive
	Asynchronous
)

func (t Timing) String() string {
	return [...]string{"", "@next", "@async"}[t]
}

// Atom is a relation applied to terms.
type Atom struct {
	Relation RelID
	Args     []Term
	At       int // the absolute time that it reads, or 0 for the current time
	Pos      Position
}

// CompareOp is a comparison operator.
type CompareOp uint8

// The comparison operators.
const (
	Equal CompareOp = iota
	NotEqual
	Less
	LessEqual
	Greater
	GreaterEqual
)

func (o CompareOp) String() string {
	return [...]string{"==", "!=", "<", "<=", ">", ">="}[o]
}

// Holds reports whether a comparison with outcome c (negative, zero or positive,
// as [Value.Compare] gives it) satisfies o.
func (o CompareOp) Holds(c int) bool {
	switch o {
	case Equal:
		return c == 0
	case NotEqual:
		return c != 0
	case Less:
		return c < 0
	case LessEqual:
		return c <= 0
	case Greater:
		return c > 0
	default:
		return c >= 0
	}
}

// LiteralKind distinguishes atoms, negated atoms and comparisons.
type LiteralKind uint8

// The kinds of literals.
const (
	Positive   LiteralKind = iota // an atom
	Negative                      // notin and an atom
	Comparison                    // Left Op Right
)

// Literal is a premise of a rule.
type Literal struct {
	Kind LiteralKind
	Atom Atom // of a Positive or Negative literal
	// The operator, operands and source position of a Comparison.
	Op          CompareOp
	Left, Right Term
	Pos         Position
}

// Head is the conclusion of a rule.
type Head struct {
	Relation RelID
	Args     []HeadTerm
	// Omitted has the columns after the name in a never rule, if the program's never rules have different
	// columns. The relation lacks them, and only reports use them.
	Omitted []HeadTerm
	Pos     Position
}

// Rule derives Head, at the time that Timing determines, whenever all literals of Body hold.
//
// Invariants: ID is the rule's index in Program.Rules. Every variable is bound by a column of a
// positive atom, or by a chain of equalities from such variables and constants. The first column is
// never an aggregate. An Asynchronous rule has a Location.
type Rule struct {
	ID     int
	Head   Head
	Timing Timing
	Body   []Literal
	Vars   []string // the names of the variables
	// Location is the node at which the rule runs: the first column of the first positive atom
	// without an absolute time, or else of the first positive atom. It is nil if there is none.
	Location *Term
	Pos      Position // of the clause
	Source   string   // the clause or declaration as written, if the program was desugared
	// Branches has the position of the branch that the rule takes in each disjunction of its clause, in
	// source order. Source then has … in place of the other branches.
	Branches []Position
	// Everywhere marks the rule that a fact at every node, such as p(*, 1)@3, is rewritten to.
	Everywhere bool
	// Aborts marks a generated rule that detects an error in the program. Each of its instances
	// counts as an overflow, and derives nothing. See [Program.AbortReason].
	Aborts bool
	// Dead, if set, is a warning's reason why this rule of an invariant cannot fire. See [Program.CannotFire].
	Dead *Mismatch
}

// Aggregates reports whether the rule's head has an aggregate.
func (r *Rule) Aggregates() bool {
	return slices.ContainsFunc(r.Head.Args, func(a HeadTerm) bool { return a.Aggregate != NoAggregate })
}

// MayOverflow reports whether the rule aborts, or computes a number: it has an expression or a sum.
func (r *Rule) MayOverflow() bool {
	if r.Aborts {
		return true
	}
	expression := func(t Term) bool { return t.Kind == Expression }
	for _, a := range r.Head.Args {
		if a.Aggregate == Sum || expression(a.Term) {
			return true
		}
	}
	for _, l := range r.Body {
		if expression(l.Left) || expression(l.Right) || slices.ContainsFunc(l.Atom.Args, expression) {
			return true
		}
	}
	return false
}

// Bound reports for each variable whether a positive atom, or an equality with a bound term, binds
// it.
func (r *Rule) Bound() []bool {
	bound := make([]bool, len(r.Vars))
	bind := func(t, from Term) bool {
		if t.Kind != Variable || int(t.Var) >= len(bound) || bound[t.Var] {
			return false
		}
		known := true
		from.Variables(func(v VarID) { known = known && int(v) < len(bound) && bound[v] })
		bound[t.Var] = known
		return known
	}
	for _, l := range r.Body {
		if l.Kind != Positive {
			continue
		}
		for _, t := range l.Atom.Args {
			bind(t, Term{Kind: Constant})
		}
	}
	for again := true; again; {
		again = false
		for _, l := range r.Body {
			if l.Kind == Comparison && l.Op == Equal {
				again = bind(l.Left, l.Right) || bind(l.Right, l.Left) || again
			}
		}
	}
	return bound
}

// EachVariable calls yield for each variable of the head and of the body, with repetitions.
func (r *Rule) EachVariable(yield func(VarID)) {
	for _, a := range r.Head.Args {
		a.Term.Variables(yield)
	}
	for _, l := range r.Body {
		if l.Kind == Comparison {
			l.Left.Variables(yield)
			l.Right.Variables(yield)
			continue
		}
		for _, t := range l.Atom.Args {
			t.Variables(yield)
		}
	}
}

// HeadVariable returns the name of the variable in a column of the head, or "".
func (r *Rule) HeadVariable(column int) string {
	if t := r.Head.Args[column].Term; t.Kind == Variable {
		return r.Vars[t.Var]
	}
	return ""
}

// Occurrences returns how often a rule uses a variable.
func (r *Rule) Occurrences(v VarID) (n int) {
	terms := r.Head.terms()
	for _, l := range r.Body {
		terms = append(terms, l.terms()...)
	}
	for _, t := range terms {
		t.Variables(func(other VarID) {
			if other == v {
				n++
			}
		})
	}
	return n
}
