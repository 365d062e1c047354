package build

import (
	"fmt"

	"molly/dedalus/internal/ast"
	"molly/dedalus/syntax"
)

// A rule with several heads is one clause per head, each with its own copy of the body. The copies
// have the same source positions, so a diagnostic about the body is reported once.

// maxHeads limits the heads of one rule.
const maxHeads = 32

// Heads builds a clause for each head of a fact or rule, and each combination of its branches. The
// clauses of one head are adjacent. It returns nil on error.
func (b *Builder) Heads(n *syntax.Tree) (list []*ast.Clause) {
	b.Broken = false
	effects := n.Effects()
	switch {
	case len(effects) > 1 && n.Body == nil:
		b.Fail(ast.SpanOf(effects[1].Head.Name), "heads", "a fact cannot have several heads",
			"end each fact with `;`, or add `:-` and the premises")
		return nil
	case len(effects) > maxHeads:
		b.Fail(ast.SpanOf(effects[maxHeads].Head.Name), "heads", fmt.Sprintf("this rule has more than %d heads", maxHeads),
			"derive one relation here, and read it in several rules")
		return nil
	}
	bodies := b.combinations(n.Body)
	sharing := make([][]*ast.Clause, len(bodies))
	for _, e := range effects {
		for i, body := range bodies {
			c := b.clause(n, e, body)
			list, sharing[i] = append(list, c), append(sharing[i], c)
		}
	}
	if b.Broken {
		return nil
	}
	for i, c := range list {
		body := i % len(bodies)
		if len(effects) > 1 {
			c.Heads = sharing[body]
		}
		if len(bodies) > 1 {
			c.Variants = list[i-body:][:len(bodies)]
		}
	}
	return list
}
