package count

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
)

// The helpers of a count have only some premises of their rule. If one of them divides, it also needs
// the premises that exclude the divisor 0.

// divides reports whether some premise has a divisor that is not a constant.
func divides(premises []*ast.Literal) bool {
	var hasDivisor func(e *ast.Expr) bool
	hasDivisor = func(e *ast.Expr) bool {
		return e.Kind == datalog.Expression &&
			((e.Op.Divides() && e.Right.Kind != datalog.Constant) || hasDivisor(e.Left) || hasDivisor(e.Right))
	}
	return slices.ContainsFunc(premises, func(l *ast.Literal) bool { return slices.ContainsFunc(terms(l), hasDivisor) })
}

// guards returns the comparisons and negations outside the counts of a rule whose variables some premises bind.
func guards(c *ast.Clause, premises []*ast.Literal) (list []*ast.Literal) {
	bound := ast.BoundVariables(&ast.Clause{Body: premises})
	unbound := func(e *ast.Expr) (found bool) {
		e.Variables(func(v *ast.Expr) { found = found || !bound[v.Name] })
		return found
	}
	outer := c.OuterPremises()
	for i := 0; i < len(outer); {
		n := max(1, outer[i].Tuple) // a comparison of tuples has a literal for each column
		guard := outer[i : i+n]
		i += n
		unusable := func(l *ast.Literal) bool {
			return (l.Atom != nil && l.Kind == datalog.Positive) || slices.ContainsFunc(terms(l), unbound)
		}
		if !slices.ContainsFunc(guard, unusable) {
			list = append(list, guard...)
		}
	}
	return list
}

func terms(l *ast.Literal) []*ast.Expr {
	if l.Atom != nil {
		return l.Atom.Args
	}
	return []*ast.Expr{l.Left, l.Right}
}
