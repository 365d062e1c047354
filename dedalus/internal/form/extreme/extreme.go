// Package extreme implements the aggregates max and min over several columns.
package extreme

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
)

// Check checks that an aggregate of several variables is the only one of its head.
func Check(u *unit.Unit) {
	for _, c := range u.Clauses {
		first := c.FirstTupleColumn()
		for _, col := range c.Cols {
			if first >= 0 && col.Aggregate != datalog.NoAggregate && col.Function != c.Cols[first].Function {
				u.Fail(col.Function, "aggregate",
					fmt.Sprintf("%s cannot be combined with a %s of several variables", col.AggregateName(), c.Cols[first].Aggregate),
					"compute it in another rule")
			}
		}
	}
}

// Rewrite rewrites p(G, max<T, I>) :- body, one column at a time:
//
//	p.leading(G, max<T>) :- body;
//	p(G, T, max<I>) :- body, p.leading(G, T);
//
// The receiver of an @async rule does so for the tuples that arrive together in p.arrived.
func Rewrite(s *unit.Desugaring, c *ast.Clause) []*ast.Clause {
	first := c.FirstTupleColumn()
	if first < 0 {
		return []*ast.Clause{c}
	}
	if c.Timing == datalog.Asynchronous {
		return extremeAtReceiver(s, c)
	}
	result := *c
	result.Cols = slices.Clone(c.Cols)
	list := []*ast.Clause{&result}
	var group []*ast.Expr
	for _, col := range c.Cols {
		if !col.Tuple {
			group = append(group, col.Expr)
		}
	}
	for i := first; i+1 < len(c.Cols) && c.Cols[i+1].Tuple; i++ {
		leading := s.Helper(c.Name, datalog.LeadingHelper)
		s.OutlastOutage(c, leading)
		group = append(slices.Clip(group), c.Cols[i].Expr)
		rule := c.Rule(leading, group, result.Body...)
		rule.Cols[len(group)-1].Aggregate = c.Cols[i].Aggregate
		list = append(list, rule)
		result.Cols[i].Aggregate = datalog.NoAggregate
		result.Body = append(slices.Clip(c.Body), c.Premise(datalog.Positive, leading, group))
	}
	return list
}

func extremeAtReceiver(s *unit.Desugaring, c *ast.Clause) []*ast.Clause {
	send := c.Rule(s.Helper(c.Name, datalog.ArrivedHelper), c.Args(), c.Body...)
	send.Timing = datalog.Asynchronous
	tuple := c.Variables("X", len(c.Cols))
	receive := c.Rule(c.Name, nil, c.Premise(datalog.Positive, send.Name, tuple))
	receive.Cols, receive.Delivers = slices.Clone(c.Cols), true
	for i, variable := range tuple {
		receive.Cols[i].Expr = variable
	}
	return append([]*ast.Clause{send}, Rewrite(s, receive)...)
}
