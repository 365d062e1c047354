package datalog

import "slices"

// Origin returns the position that an explanation cites for the rule: that of its last branch if it has
// any, and else that of its clause.
func (r *Rule) Origin() Position {
	if n := len(r.Branches); n > 0 {
		return r.Branches[n-1]
	}
	return r.Pos
}

// Positions returns the position of the rule's clause, followed by those of its branches.
func (r *Rule) Positions() []Position { return append([]Position{r.Pos}, r.Branches...) }

// Variants returns the rules for all combinations of the branches of r's clause, including r.
func (p *Program) Variants(r *Rule) (list []*Rule) {
	if r.Branches == nil {
		return []*Rule{r}
	}
	for i := range p.Rules {
		if other := &p.Rules[i]; other.Pos == r.Pos && other.Head.Relation == r.Head.Relation {
			list = append(list, other)
		}
	}
	return list
}

// Blame generalizes a finding about one rule to its variants. It returns the position of the clause if all
// of them have the finding, or else that of the first branch of r whose variants all have it.
// It reports false if there is no such position.
func (p *Program) Blame(r *Rule, hasFinding func(*Rule) bool) (Position, bool) {
	var cleared []Position
	for _, other := range p.Variants(r) {
		if !hasFinding(other) {
			cleared = append(cleared, other.Positions()...)
		}
	}
	for _, at := range r.Positions() {
		if !slices.Contains(cleared, at) {
			return at, true
		}
	}
	return Position{}, false
}

// PartAt returns "rule" for the position of a rule's clause, and "branch" for any other.
func (r *Rule) PartAt(at Position) string {
	if at == r.Pos {
		return "rule"
	}
	return "branch"
}

// Expansion returns the rules whose premises stand for those of r: the branches of a rule with an
// aggregate, which reads them through a helper, or else r itself.
func (p *Program) Expansion(r *Rule) (list []*Rule) {
	if len(r.Body) == 0 || r.Body[0].Kind != Positive || p.Relations[r.Body[0].Atom.Relation].Purpose != BranchHelper {
		return []*Rule{r}
	}
	for i := range p.Rules {
		if p.Rules[i].Head.Relation == r.Body[0].Atom.Relation {
			list = append(list, &p.Rules[i])
		}
	}
	return list
}

// RulesOf returns the [Program.Expansion] of each rule of a property.
func (p *Program) RulesOf(q Property) (list []*Rule) {
	for _, id := range q.Rules {
		list = append(list, p.Expansion(&p.Rules[id])...)
	}
	return list
}
