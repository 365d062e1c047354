package facts

import (
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval"
)

// predicate is a comparison of the source program. Its sides have one term each, unless it
// compares tuples.
type predicate struct {
	op          datalog.CompareOp
	left, right []datalog.Term
	rule        *datalog.Rule // the rule whose variables the terms use
}

// predicateOf returns the comparison that a literal is, or is a column of. Desugaring gives a rule
// with a tuple comparison one case per column, and only the last case has all columns.
func (s *Schema) predicateOf(rule *datalog.Rule, l datalog.Literal) predicate {
	single := predicate{l.Op, []datalog.Term{l.Left}, []datalog.Term{l.Right}, rule}
	cases := slices.DeleteFunc(slices.Clone(s.Rules[rule.Head.Relation]), func(r *datalog.Rule) bool {
		return r.Pos != rule.Pos || r.Timing != rule.Timing || r.Source != rule.Source || r.Source == ""
	})
	if len(cases) < 2 {
		return single
	}
	first, last := cases[0], cases[len(cases)-1]
	whole, found := predicate{rule: last}, false
	for _, column := range last.Body {
		same := func(other datalog.Literal) bool {
			return other.Kind == datalog.Comparison &&
				s.Program.FormatLiteral(first, other) == s.Program.FormatLiteral(last, column)
		}
		if column.Kind != datalog.Comparison || slices.ContainsFunc(first.Body, same) {
			continue
		}
		whole.op, found = column.Op, found || column.Pos == l.Pos
		whole.left, whole.right = append(whole.left, column.Left), append(whole.right, column.Right)
		if column.Op == datalog.Equal {
			continue
		}
		if found {
			return whole
		}
		whole = predicate{rule: last}
	}
	return single
}

// vars translates a binding of any case of the source rule.
func (p predicate) vars(b Binding) []datalog.Value {
	if b.Rule == p.rule {
		return b.Vars
	}
	own := make([]datalog.Value, len(p.rule.Vars))
	for v, name := range p.rule.Vars {
		if i := slices.Index(b.Rule.Vars, name); i >= 0 {
			own[v] = b.Vars[i]
		}
	}
	return own
}

// sides computes the operands. It reports false if a variable is unbound.
func (p predicate) sides(b Binding) (values [2][]datalog.Value, ok bool) {
	vars := p.vars(b)
	for side, terms := range [2][]datalog.Term{p.left, p.right} {
		for _, t := range terms {
			v, known := eval.Compute(t, vars)
			if !known {
				return values, false
			}
			values[side] = append(values[side], v)
		}
	}
	return values, true
}

// variables lists the variables of both sides, each once.
func (p predicate) variables() (list []datalog.VarID) {
	for _, t := range slices.Concat(p.left, p.right) {
		t.Variables(func(v datalog.VarID) {
			if !slices.Contains(list, v) {
				list = append(list, v)
			}
		})
	}
	return list
}

func formatSide(terms []datalog.Term, names []string) string {
	var texts []string
	for _, t := range terms {
		texts = append(texts, t.Format(names))
	}
	return parenthesized(texts, ", ")
}

// parenthesized writes a tuple of several items in parentheses, and a single item as it is.
func parenthesized(items []string, separator string) string {
	if len(items) == 1 {
		return items[0]
	}
	return "(" + strings.Join(items, separator) + ")"
}

// wrongCase reports whether an attempt fails at a column of a tuple comparison that holds as a
// whole, so that another case of the rule applies.
func (s *Schema) wrongCase(b Binding, literal int) bool {
	p := s.predicateOf(b.Rule, b.Rule.Body[literal])
	values, known := p.sides(b)
	return known && p.op.Holds(datalog.CompareTuples(values[0], values[1]))
}
