package build

import (
	"fmt"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/syntax"
)

func (b *Builder) count(n *syntax.Expr) *ast.Expr {
	c, at := b.counting, ast.SpanOf(n.Token)
	if c == nil {
		b.Fail(at, "aggregate", "a count with premises is not allowed here",
			"use it in a premise of the rule, as in `K == count<M : vote(N, M)>`; counts cannot be nested")
		return at.Constant(datalog.Int(0))
	}
	operators := b.operators
	b.counting = nil
	k := &ast.Count{Premises: b.premises(b.conjunction(n.Count.Body))}
	for _, variable := range n.Count.Variables {
		k.Variables = append(k.Variables, name(variable))
	}
	b.counting, b.operators = c, operators
	// The variable's name is not a valid identifier, so it cannot collide. Desugaring replaces it.
	k.Result = at.Variable(fmt.Sprintf("count<%s%*s>", n.Count.Variables[0].Value, len(c.Counts), ""))
	for _, l := range k.Premises {
		l.Count = k
	}
	c.Counts, c.Body = append(c.Counts, k), append(c.Body, k.Premises...)
	return k.Result
}
