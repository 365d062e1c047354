package build

import (
	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
)

// Star builds the location * (every node) of a fact. Until desugaring, "" stands for it.
func (b *Builder) Star(c *ast.Clause, canBeFirst bool, at ast.Span) ast.Column {
	switch {
	case !c.Fact:
		b.Fail(at, "fact", "`*` is not allowed in a rule", "bind a variable to every node with `member(N, M)`")
	case !canBeFirst:
		b.MisplacedStar(at)
	}
	c.Everywhere = true
	return ast.Column{Expr: at.Constant(datalog.String("")), Star: true}
}

// MisplacedStar reports a * outside the first column.
func (b *Builder) MisplacedStar(at ast.Span) {
	b.Fail(at, "fact", "`*` is allowed only in the first column", "derive the tuples from `member(N, M)`")
}
