package mutate

import (
	"slices"

	"molly/dedalus/syntax"
)

// Branch is a conjunction in parentheses.
type Branch struct {
	Span
	Premises []Span
	Siblings []Span // all branches of its disjunction, including this one
}

func (r *Rule) findBranches(body *syntax.Body) {
	for _, d := range body.Disjunctions() {
		first := len(r.Branches)
		var siblings []Span
		for _, b := range d.Branches {
			tokens := r.Tokens[slices.Index(r.Tokens, b.First):slices.Index(r.Tokens, b.End)]
			branch := Branch{Span: spanOf(r.File, tokens), Premises: premises(r.File, tokens, b.Body)}
			siblings, r.Branches = append(siblings, branch.Span), append(r.Branches, branch)
		}
		for i := range siblings {
			r.Branches[first+i].Siblings = siblings
		}
	}
}

// Delete removes a branch from a disjunction that has several.
func (b Branch) Delete() Edit { return DeleteItem(b.Siblings, slices.Index(b.Siblings, b.Span)) }

// Append adds a last premise to a branch.
func (b Branch) Append(premise string) Edit { return Edit{Span{b.File, b.End, b.End}, ", " + premise} }

// Conjunctions returns the premises of the body, followed by those of each branch.
func (r *Rule) Conjunctions() [][]Span {
	list := [][]Span{r.Premises}
	for _, b := range r.Branches {
		list = append(list, b.Premises)
	}
	return list
}

// PremiseAt returns the innermost premise that contains a span.
func (r *Rule) PremiseAt(at Span) (premise Span, found bool) {
	for _, p := range slices.Concat(r.Conjunctions()...) { // a nested premise follows the one around it
		if p.Contains(at) {
			premise, found = p, true
		}
	}
	return premise, found
}
