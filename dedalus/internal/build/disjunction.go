package build

import (
	"fmt"
	"slices"

	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
	"molly/dedalus/syntax"
)

// A rule with disjunctions is one clause for each combination of branches. These variants have the
// position of their head, so a diagnostic about a common premise is reported once.

// maxCombinations limits the variants of one rule.
const maxCombinations = 64

// combination is a rule's body with one branch in place of each disjunction.
type combination struct {
	premises []*syntax.Literal
	branches []*syntax.Branch
}

// combinations multiplies out a body, which is nil for a fact. It returns nil on error.
func (b *Builder) combinations(body *syntax.Body) []combination {
	list := []combination{{}}
	if body == nil {
		return list
	}
	for _, l := range body.Literals {
		if l.Or == nil {
			for i := range list {
				list[i].premises = append(list[i].premises, l)
			}
			continue
		}
		var longer []combination
		alternatives := b.alternatives(l.Or)
		if len(list)*len(alternatives) > maxCombinations {
			b.Fail(ast.SpanOf(l.Or.Open), report.CodeDisjunction,
				fmt.Sprintf("the branches of this rule have more than %d combinations", maxCombinations),
				"derive a relation from one disjunction in a rule of its own, and read it here")
			return nil
		}
		for _, start := range list {
			for _, end := range alternatives {
				longer = append(longer, combination{
					slices.Concat(start.premises, end.premises), slices.Concat(start.branches, end.branches),
				})
			}
		}
		list = longer
	}
	return list
}

// alternatives lists the combinations of all branches of a disjunction.
func (b *Builder) alternatives(n *syntax.Disjunction) (list []combination) {
	for _, branch := range n.Branches {
		for _, inner := range b.combinations(branch.Body) {
			if len(n.Branches) > 1 { // otherwise the parentheses only group premises
				inner.branches = slices.Insert(inner.branches, 0, branch)
			}
			list = append(list, inner)
		}
		if b.Broken {
			return nil
		}
	}
	return list
}

// conjunction returns the premises of a count, which cannot have branches.
func (b *Builder) conjunction(body *syntax.Body) []*syntax.Literal {
	all := b.combinations(body)
	if len(all) == 0 {
		return nil
	}
	if len(all) > 1 {
		b.Fail(ast.SpanOf(all[0].branches[0].End), report.CodeDisjunction, "`or` is not allowed in a count",
			"derive a relation from the disjunction in a rule of its own, and count its tuples")
	}
	return all[0].premises
}
