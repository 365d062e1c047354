package souffle

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/datalog/flat"
	"molly/dedalus/rewrite"
)

// ruleEncoder writes the copy of a rule for one time. The time columns are constant, and become
// part of the relation names.
type ruleEncoder struct {
	*encoder
	rewrite.Rule
	firing    *flat.Rule
	now, then int // when its premises and its conclusion hold
	body      []string
	fresh     map[string]bool
}

func (r *ruleEncoder) derive(args []string) {
	name := r.at(r.Source.Head.Relation, r.then)
	if r.Source.Timing == datalog.Inductive {
		name = r.written(r.Source.Head.Relation, r.then)
	}
	r.defined[name] = true
	r.clause(fmt.Sprintf("%s(%s)", name, strings.Join(args, ", ")))
}

// clause writes the body under a head.
func (r *ruleEncoder) clause(head string) {
	if len(r.body) == 0 {
		r.line("%s.", head)
		return
	}
	r.line("%s", once(fmt.Sprintf("%s :- %s.", head, strings.Join(r.body, ", "))))
}

func (r *ruleEncoder) term(t datalog.Term) string {
	switch {
	case t.Kind == datalog.Constant:
		return value(t.Value)
	case t.Kind == datalog.Wildcard, r.wildcard(t) && !r.Source.Aggregates() && !r.located(t.Var):
		return "_"
	}
	return variable(r.firing.Vars[t.Var])
}

// wildcard reports whether a variable is that of a wildcard in the source.
func (r *ruleEncoder) wildcard(t datalog.Term) bool {
	return int(t.Var) < len(r.Columns) && r.Columns[t.Var].Kind == rewrite.Wildcard
}

// name returns a fresh variable. The names are the same in every copy of the rule.
func (r *ruleEncoder) name(name string) string {
	for slices.Contains(r.firing.Vars, name) || r.fresh[name] {
		name += "_"
	}
	r.fresh[name] = true
	return variable(name)
}

func (r *ruleEncoder) literal(l flat.Literal) {
	switch l.Kind {
	case flat.Positive, flat.Negative:
		r.atom(l)
	case flat.Comparison:
		r.comparison(l)
	case flat.Computed:
		r.computed(l)
	}
}

// comparison writes a comparison. It skips the test that an absolute time has been reached, which
// is decided statically.
func (r *ruleEncoder) comparison(l flat.Literal) {
	if l.Right.Kind == datalog.Variable && l.Right.Var == r.Now {
		return
	}
	left, right := r.term(l.Left), r.term(l.Right)
	if ordered(r.firing, l) {
		left, right = r.rank(l.Left), r.rank(l.Right)
	}
	op := l.Op.String()
	if l.Op == datalog.Equal {
		op = "="
	}
	r.body = append(r.body, left+" "+op+" "+right)
}

// rank returns the rank of a string: a number for a constant, and a fresh variable otherwise.
func (r *ruleEncoder) rank(t datalog.Term) string {
	if t.Kind == datalog.Constant {
		return fmt.Sprint(r.ranks[t.Value.Text()])
	}
	v := r.name("Ordinal")
	r.body = append(r.body, fmt.Sprintf("Rank(%s, %s)", r.term(t), v))
	return v
}

// time returns the time and the relation that an atom reads. A snapshot resolves to its underlying
// time and relation.
func (r *ruleEncoder) time(a datalog.Atom) (int, datalog.RelID) {
	if s, ok := r.plain.Snapshot(a.Relation); ok {
		return s.Time, s.Of
	}
	if n := len(a.Args); n > 0 && a.Args[n-1].Kind == datalog.Constant {
		return int(a.Args[n-1].Value.Number()), a.Relation
	}
	return r.now, a.Relation
}

// atom writes an atom. It skips clock and time atoms, which are decided statically, and atoms at a
// future absolute time, which have no tuples yet.
func (r *ruleEncoder) atom(l flat.Literal) {
	at, relation := r.time(l.Atom)
	if at > r.now || relation == r.plain.Clock || relation == r.plain.Times {
		return
	}
	columns := l.Atom.Args[:len(l.Atom.Args)-1]
	args := make([]string, len(columns))
	for i, t := range columns {
		args[i] = r.term(t)
	}
	negated := ""
	if l.Kind == flat.Negative {
		negated = "!"
	}
	r.body = append(r.body, fmt.Sprintf("%s%s(%s)", negated, r.at(relation, at), strings.Join(args, ", ")))
}

// computed writes an arithmetic operation. Division by zero aborts Soufflé, so a zero divisor is
// replaced by 1 and another literal fails instead.
func (r *ruleEncoder) computed(l flat.Literal) {
	result, right := r.term(datalog.Term{Kind: datalog.Variable, Var: l.Result}), r.term(l.Right)
	if l.Operator == datalog.Div || l.Operator == datalog.Rem {
		switch {
		case l.Right.Kind != datalog.Constant:
			r.body = append(r.body, right+" != 0")
			right = fmt.Sprintf("(%s + (lnot %s))", right, right)
		case l.Right.Value.Number() == 0:
			r.body = append(r.body, "0 != 0")
			right = "1"
		}
	}
	r.body = append(r.body, fmt.Sprintf("%s = %s %c %s", result, r.operand(l.Left), l.Operator, r.bracketed(right)))
}

func (r *ruleEncoder) operand(t datalog.Term) string { return r.bracketed(r.term(t)) }

// bracketed puts a negative number into parentheses.
func (r *ruleEncoder) bracketed(term string) string {
	if strings.HasPrefix(term, "-") {
		return "(" + term + ")"
	}
	return term
}
