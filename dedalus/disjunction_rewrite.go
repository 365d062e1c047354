package dedalus

import (
	"cmp"
	"slices"

	"molly/datalog"
	"molly/dedalus/syntax"
)

// mergeBranches rewrites the variants of an aggregate, whose groups must span all branches. L is the
// location, and V lists the variables of the head or, for a sum, of the whole body:
//
//	p.branch(L, V) :- the body of each variant;
//	p(G, count<X>) :- p.branch(L, V);
func (s *desugaring) mergeBranches(c *clause) []*clause {
	if c.variants == nil || !c.aggregates() || c.chooses() {
		return []*clause{c}
	}
	name := s.sharedHelper(c, datalog.BranchHelper)
	if s.actsAtHome(c) {
		s.outlastOutage(c, name)
	}
	args := s.branchColumns(c)
	part := c.rule(name, args, c.body...)
	part.counts = c.counts
	if !c.leadsVariants() {
		return []*clause{part}
	}
	whole := *c
	whole.body = []*literal{c.premise(datalog.Positive, name, args)}
	whole.counts, whole.branches, whole.variants = nil, nil, nil
	return []*clause{&whole, part}
}

// branchColumns returns the head of p.branch for one variant, and names the wildcards that it needs.
func (s *desugaring) branchColumns(c *clause) []*expr {
	taken := c.variableNames()
	nameWildcard := func(e *expr) *expr {
		if e.kind == datalog.Wildcard {
			*e = *e.variable(freshName(taken, "_Any"))
		}
		return e
	}
	var wildcards, variables []*expr
	if c.sums() {
		c.bindingColumns(func(e *expr) {
			if e.kind == datalog.Wildcard {
				wildcards = append(wildcards, nameWildcard(e)) // outside the branches, so each variant has the same
			} else {
				variables = append(variables, e)
			}
		})
	}
	(&clause{cols: c.cols}).eachVariable(func(v *expr) { variables = append(variables, v) })
	location := c.cols[0].expr
	if s.actsAtHome(c) && c.location() != nil {
		location = nameWildcard(c.location())
	}
	slices.SortFunc(variables, func(a, b *expr) int { return cmp.Compare(a.name, b.name) })
	variables = slices.CompactFunc(variables, sameTerm)
	variables = slices.DeleteFunc(variables, func(v *expr) bool { return sameTerm(v, location) })
	return slices.Concat([]*expr{location}, variables, wildcards)
}

// branchPositions returns the position of each branch that a clause takes.
func (c *clause) branchPositions() (list []datalog.Position) {
	for _, b := range c.branches {
		list = append(list, position(b.First.Pos))
	}
	return list
}

// takenBranches returns the text of a clause with … in place of the branches that a rule does not take.
func takenBranches(c *syntax.Clause, taken []datalog.Position) string {
	isTaken := func(b *syntax.Branch) bool { return slices.Contains(taken, position(b.First.Pos)) }
	var omitted []tokenRange
	for _, d := range c.Tree().Body.Disjunctions() {
		i := slices.IndexFunc(d.Branches, isTaken)
		if i > 0 {
			omitted = append(omitted, tokenRange{d.Branches[0].First, d.Branches[i-1].End})
		}
		if i >= 0 && i+1 < len(d.Branches) {
			omitted = append(omitted, tokenRange{d.Branches[i+1].First, d.Close})
		}
	}
	return oneLine(c, omitted...)
}
