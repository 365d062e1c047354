// Package everywhere implements facts at every node.
package everywhere

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
)

// Rewrite rewrites the fact p(*, X)@2..5:
//
//	p(N, X) :- now(N, T), T >= 2, T <= 5;
func Rewrite(s *unit.Desugaring, c *ast.Clause) []*ast.Clause {
	if !c.Everywhere || !c.Fact {
		return []*ast.Clause{c}
	}
	node, time := c.Variable("N"), c.Variable("T")
	rule := *c
	rule.Fact, rule.When, rule.Cols = false, ast.TimeSuffix{}, slices.Concat([]ast.Column{{Expr: node}}, c.Cols[1:])
	rule.Body = []*ast.Literal{c.Premise(datalog.Positive, s.Builtin(ast.NowName), []*ast.Expr{node, time})}
	bound := func(op datalog.CompareOp, limit int) {
		rule.Body = append(rule.Body, c.Comparison(time, op, c.Constant(datalog.Int(int64(limit)))))
	}
	if c.When.Time > 1 {
		bound(datalog.GreaterEqual, c.When.Time)
	}
	if !c.When.Open() {
		bound(datalog.LessEqual, c.When.Last())
	}
	if len(rule.Body) == 1 {
		rule.Body[0] = s.IsUp(node)
	}
	return []*ast.Clause{&rule}
}

// RewriteInput rewrites an input at every node to a may rule.
func RewriteInput(s *unit.Desugaring, c *ast.Clause) []*ast.Clause {
	if !c.May {
		return []*ast.Clause{c}
	}
	return Rewrite(s, c)
}
