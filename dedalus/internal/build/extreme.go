package build

import (
	"fmt"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
	"molly/dedalus/syntax"
)

// maxExtremeColumns limits the variables of max<…> and min<…>.
const maxExtremeColumns = 8

// lexicographic returns the columns of a head's aggregate, given the first. There are several for
// max<T, I>. n is nil if the column is not an aggregate.
func (b *Builder) lexicographic(first ast.Column, n *syntax.Aggregate) []ast.Column {
	if n == nil || n.More == nil {
		return []ast.Column{first}
	}
	switch {
	case first.Choose:
		b.Fail(first.Function, "aggregate", "choose takes one variable", "write `choose<X>, choose<Y>`, which chooses one pair")
	case first.Aggregate == datalog.Count || first.Aggregate == datalog.Sum:
		b.Fail(first.Function, "aggregate", first.AggregateName()+" takes one variable", "only max and min take several")
	default:
		LimitExtreme(b.Reporter, n)
	}
	var list []ast.Column
	for _, variable := range n.Variables() {
		list = append(list, ast.Column{Aggregate: first.Aggregate, Expr: name(variable), Function: first.Function, Tuple: true})
	}
	return list
}

// LimitExtreme reports a max or min with too many variables.
func LimitExtreme(r *report.Reporter, n *syntax.Aggregate) {
	if len(n.Variables()) > maxExtremeColumns {
		r.Fail(ast.SpanOf(n.Function), "aggregate", fmt.Sprintf("%s has more than %d variables", n.Function.Value, maxExtremeColumns), "")
	}
}
