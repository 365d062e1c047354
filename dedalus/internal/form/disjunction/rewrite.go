package disjunction

import (
	"cmp"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
)

// Rewrite rewrites the variants of an aggregate, whose groups must span all branches. L is the
// location, and V lists the variables of the head or, for a sum, of the whole body:
//
//	p.branch(L, V) :- the body of each variant;
//	p(G, count<X>) :- p.branch(L, V);
func Rewrite(s *unit.Desugaring, c *ast.Clause) []*ast.Clause {
	if c.Variants == nil || !c.Aggregates() || c.Chooses() {
		return []*ast.Clause{c}
	}
	name := s.SharedHelper(c, datalog.BranchHelper)
	if actsAtHome(s.Unit, c) {
		s.OutlastOutage(c, name)
	}
	args := branchColumns(s, c)
	part := c.Rule(name, args, c.Body...)
	part.Counts = c.Counts
	if !c.LeadsVariants() {
		return []*ast.Clause{part}
	}
	whole := *c
	whole.Body = []*ast.Literal{c.Premise(datalog.Positive, name, args)}
	whole.Counts, whole.Branches, whole.Variants = nil, nil, nil
	return []*ast.Clause{&whole, part}
}

// branchColumns returns the head of p.branch for one variant, and names the wildcards that it needs.
func branchColumns(s *unit.Desugaring, c *ast.Clause) []*ast.Expr {
	taken := c.VariableNames()
	nameWildcard := func(e *ast.Expr) *ast.Expr {
		if e.Kind == datalog.Wildcard {
			*e = *e.Variable(ast.FreshName(taken, "_Any"))
		}
		return e
	}
	var wildcards, variables []*ast.Expr
	if c.Sums() {
		bindingColumns(c, func(e *ast.Expr) {
			if e.Kind == datalog.Wildcard {
				wildcards = append(wildcards, nameWildcard(e)) // outside the branches, so each variant has the same
			} else {
				variables = append(variables, e)
			}
		})
	}
	(&ast.Clause{Cols: c.Cols}).EachVariable(func(v *ast.Expr) { variables = append(variables, v) })
	location := c.Cols[0].Expr
	if actsAtHome(s.Unit, c) && c.Location() != nil {
		location = nameWildcard(c.Location())
	}
	slices.SortFunc(variables, func(a, b *ast.Expr) int { return cmp.Compare(a.Name, b.Name) })
	variables = slices.CompactFunc(variables, ast.SameTerm)
	variables = slices.DeleteFunc(variables, func(v *ast.Expr) bool { return ast.SameTerm(v, location) })
	return slices.Concat([]*ast.Expr{location}, variables, wildcards)
}
