// Package tuples implements tuple comparisons.
package tuples

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
)

// Rewrite rewrites a rule with lexicographic comparisons, such as (A, B) < (C, D), to one rule per
// column that can decide them. If the rule aggregates, it must see all cases together, so the
// cases derive a helper relation instead.
func Rewrite(s *unit.Desugaring, c *ast.Clause) []*ast.Clause {
	first := slices.IndexFunc(c.Body, (*ast.Literal).Lexicographic)
	if first < 0 || s.Canceled() {
		return []*ast.Clause{c}
	}
	pairs := c.Body[first:][:c.Body[first].Tuple]
	before, after := c.Body[:first], c.Body[first+len(pairs):]
	var list []*ast.Clause
	if c.Aggregates() {
		args := c.Args()[:1]
		if c.Timing == datalog.Asynchronous {
			args[0] = c.Home().Args[0]
		}
		for _, l := range pairs {
			args = append(args, l.Left, l.Right)
		}
		ordered, whole := s.Helper(c.Name, datalog.OrderedHelper), *c
		whole.Body = slices.Concat(before, after, []*ast.Literal{c.Premise(datalog.Positive, ordered, args)})
		list = []*ast.Clause{&whole, c.Rule(ordered, args, c.Body...)}
	} else {
		for i := range pairs {
			part := *c
			part.Body = slices.Concat(before, decidedBy(pairs, i), after)
			list = append(list, &part)
		}
	}
	return ast.Expand(list, func(c *ast.Clause) []*ast.Clause { return Rewrite(s, c) })
}

// decidedBy returns the comparisons under which one column makes a tuple comparison true.
func decidedBy(pairs []*ast.Literal, column int) (list []*ast.Literal) {
	add := func(left *ast.Expr, op datalog.CompareOp, right *ast.Expr) {
		list = append(list, left.Comparison(left, op, right))
	}
	for _, l := range pairs[:column] {
		add(l.Left, datalog.Equal, l.Right)
	}
	switch l, last := pairs[column], column == len(pairs)-1; {
	case l.Op == datalog.LessEqual && !last:
		add(l.Left, datalog.Less, l.Right)
	case l.Op == datalog.GreaterEqual && !last:
		add(l.Left, datalog.Greater, l.Right)
	default:
		add(l.Left, l.Op, l.Right)
	}
	for _, l := range pairs[column+1:] {
		for _, e := range []*ast.Expr{l.Left, l.Right} {
			if e.Kind == datalog.Expression {
				add(e, datalog.Equal, e) // e == e keeps the expression, so that an overflow or a division by zero is still an error
			}
		}
	}
	return list
}
