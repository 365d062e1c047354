package build

import (
	"cmp"

	"molly/dedalus/internal/ast"
	"molly/dedalus/syntax"
)

// prefixes reads a clause's keywords `may`, `fault` and `delete`, and its limit `up to N times`.
func (b *Builder) prefixes(c *ast.Clause, n *syntax.Tree, e *syntax.Effect) {
	c.May, c.Fault, c.Deletes = n.May != nil || n.Fault != nil, n.Fault != nil, e.Delete != nil
	switch {
	case c.Fault && n.May != nil:
		b.Fail(ast.SpanOf(*n.May), "may", "`may` cannot be combined with `fault`", "remove `may`: a fault is always optional")
	case c.Fault && c.Fact:
		b.Fail(ast.SpanOf(*n.Fault), "may", "`fault` needs a rule", "state where the fault can occur: `fault corrupt(N) :- value(N, _);`")
	case c.Deletes && c.Fact:
		b.Fail(ast.SpanOf(*e.Delete), "delete", "`delete` needs a rule", DeleteExample)
	case n.Limit != nil && n.LastLimit != nil:
		b.Fail(ast.SpanOf(*n.LastLimit), "may", "this rule has two limits", "remove one of them")
	}
	if limit := cmp.Or(n.Limit, n.LastLimit); limit != nil {
		c.Limit = b.Term(&syntax.Expr{Token: *limit})
		if !c.May {
			b.Fail(c.Limit.Span, "may", "only an input can have `up to`", "write `may p(\"a\")@1..9 up to 3 times;`")
		}
	}
}
