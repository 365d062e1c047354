package unit

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
)

// Selection names the relations of a choice: the options, the input, and the options not taken.
type Selection struct{ Option, Choice, Rejected string }

// Rejections returns the rules that reject all but one of the options that differ only in the chosen
// columns.
func (n Selection) Rejections(at ast.Span, arity int, chosen []int) []*ast.Clause {
	this := at.Variables("X", arity)
	other, fresh := slices.Clone(this), at.Variables("Y", arity)
	var x, y []*ast.Expr
	for _, i := range chosen {
		other[i] = fresh[i]
		x, y = append(x, this[i]), append(y, other[i])
	}
	reject := func(smaller, larger []*ast.Expr, because *ast.Literal) *ast.Clause {
		body := []*ast.Literal{at.Premise(datalog.Positive, n.Option, this), at.Premise(datalog.Positive, n.Option, other)}
		body = append(body, ast.CompareTuples(smaller, datalog.Less, larger)...)
		return at.Rule(n.Rejected, this, append(body, because)...)
	}
	return []*ast.Clause{
		reject(y, x, at.Premise(datalog.Negative, n.Choice, this)),
		reject(x, y, at.Premise(datalog.Positive, n.Choice, other)),
	}
}
