package build

import (
	"fmt"

	"molly/dedalus/internal/ast"
	"molly/dedalus/syntax"
)

// maxCases limits the number of rules that the tuple comparisons of one rule expand to.
const maxCases = 256

func (b *Builder) tuples(n *syntax.TupleComparison) []*ast.Literal {
	if l, r := len(n.Left.Items), len(n.Right.Items); l != r {
		b.Fail(ast.SpanOf(n.Op), "arity", fmt.Sprintf("cannot compare tuples of %d and %d values", l, r), "")
		return nil
	}
	var left, right []*ast.Expr
	for i, item := range n.Left.Items {
		left, right = append(left, b.Expression(item)), append(right, b.Expression(n.Right.Items[i]))
	}
	return ast.CompareTuples(left, compareOp(n.Op.Value), right)
}

func (b *Builder) limitCases(c *ast.Clause) {
	cases := 1
	for _, l := range c.Body {
		cases *= max(1, l.Tuple)
		if cases > maxCases {
			b.Fail(l.Span, "syntax", fmt.Sprintf("the tuple comparisons of this rule have more than %d cases", maxCases),
				"move some of them to another rule")
			return
		}
	}
}
