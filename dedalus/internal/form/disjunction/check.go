// Package disjunction implements rules with `or`.
package disjunction

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
	"molly/dedalus/internal/unit"
	"molly/dedalus/syntax"
)

// branchSpan returns the text of a branch, or its first token if it has several lines.
func branchSpan(r *report.Reporter, b *syntax.Branch) ast.Span {
	at := ast.SpanOf(b.First)
	if b.End.Pos.Line == at.Pos.Line {
		before := syntax.Prefix(r.Line(at.Pos), b.End.Pos.Column-1)
		at.Width = len([]rune(strings.TrimRight(before, " \t"))) - at.Pos.Column + 1
	}
	return at
}

// culprit returns the branch of c to blame for a problem that only some variants have: the outermost one
// whose variants all have it. It returns nil if every variant has the problem.
func culprit(c *ast.Clause, hasProblem func(*ast.Clause) bool) *syntax.Branch {
	healthy := slices.DeleteFunc(slices.Clone(c.Variants), hasProblem)
	if len(healthy) == 0 {
		return nil
	}
	for _, b := range c.Branches {
		if !slices.ContainsFunc(healthy, func(v *ast.Clause) bool { return slices.Contains(v.Branches, b) }) {
			return b
		}
	}
	// Only the combination has the problem, so blame the first branch that a healthy variant avoids.
	i := slices.IndexFunc(c.Branches, func(b *syntax.Branch) bool { return !slices.Contains(healthy[0].Branches, b) })
	return c.Branches[i]
}

// UnboundInBranch reports a variable that some other variant of c binds, and returns whether it did.
func UnboundInBranch(u *unit.Unit, c *ast.Clause, v *ast.Expr, where string) bool {
	lacks := func(variant *ast.Clause) bool { return !ast.BoundVariables(variant)[v.Name] }
	b := culprit(c, lacks)
	if b == nil || encloses(b, v.Pos) {
		return false
	}
	u.Fail(branchSpan(u.Reporter, b), "unbound",
		fmt.Sprintf("this branch does not bind %s, which is used in %s", v.Name, where),
		fmt.Sprintf("bind %s in every branch, or outside the disjunction", v.Name),
		u.Note(v.Span, v.Name+" is used here"))
	return true
}

// encloses reports whether a position of the same rule lies in a branch.
func encloses(b *syntax.Branch, at datalog.Position) bool {
	compare := func(t syntax.Token) int { return cmp.Or(at.Line-t.Pos.Line, at.Column-t.Pos.Column) }
	return compare(b.First) >= 0 && compare(b.End) < 0
}

// Check checks that the variants of each rule can act as one rule.
func Check(u *unit.Unit) {
	for _, c := range u.Clauses {
		if !c.LeadsVariants() || u.Canceled() {
			continue
		}
		if actsAtHome(u, c) {
			sameLocation(u, c)
		}
		if c.Sums() {
			sameBindings(u, c)
		}
	}
}

// actsAtHome reports whether a rule is a step of the node at its location. Other rules only derive
// tuples, and may be observer rules, which read any node.
func actsAtHome(u *unit.Unit, c *ast.Clause) bool {
	return c.May || u.NodeTimer(c) || (c.Timing != datalog.Deductive && !u.Ghost(c.Name))
}

func sameLocation(u *unit.Unit, first *ast.Clause) {
	want := first.Location()
	differs := func(c *ast.Clause) bool {
		got := c.Location()
		if got == nil || want == nil {
			return got != want
		}
		return !ast.SameTerm(got, want) && (got.Kind != datalog.Wildcard || want.Kind != datalog.Wildcard)
	}
	i := slices.IndexFunc(first.Variants, differs)
	if i < 0 {
		return
	}
	var notes []report.Note
	if want != nil {
		notes = append(notes, u.Note(want.Span, "with another branch, the rule runs here"))
	}
	at := branchSpan(u.Reporter, culprit(first.Variants[i], differs))
	u.Fail(at, report.CodeDisjunction, "this branch gives the rule another location",
		"begin the body with a premise at the rule's node, or write a rule for each location", notes...)
}

// bindingColumns calls yield for the variables and wildcards whose values distinguish the bindings of
// a body, which a sum adds up.
func bindingColumns(c *ast.Clause, yield func(*ast.Expr)) {
	for _, l := range c.OuterPremises() {
		l.Exprs(func(e *ast.Expr) {
			e.Leaves(func(leaf *ast.Expr) {
				counted := slices.ContainsFunc(c.Counts, func(k *ast.Count) bool { return k.Result == leaf })
				matchesAny := leaf.Kind == datalog.Wildcard && l.Kind == datalog.Positive
				if (leaf.Kind == datalog.Variable && !counted) || matchesAny {
					yield(leaf)
				}
			})
		})
	}
	for _, k := range c.Counts {
		for _, v := range k.Shared {
			yield(v)
		}
	}
}

// sameBindings checks that all branches of a sum bind the same variables. Otherwise nothing would define
// whether two branches contribute the same binding.
func sameBindings(u *unit.Unit, first *ast.Clause) {
	const hint = "a sum adds up distinct bindings, so give each column a variable, " +
		"and use the same variables in every branch"
	var bound []map[string]bool
	for _, c := range first.Variants {
		bound = append(bound, ast.BoundVariables(c))
	}
	for _, c := range first.Variants {
		inHead := (&ast.Clause{Cols: c.Cols}).VariableNames() // if a branch lacks one of these, it is reported as unbound
		bindingColumns(c, func(e *ast.Expr) {
			inBranch := slices.ContainsFunc(c.Branches, func(b *syntax.Branch) bool { return encloses(b, e.Pos) })
			switch {
			case !inBranch || inHead[e.Name]:
			case e.Omitted():
				u.Fail(e.Span, report.CodeDisjunction, "a branch of a rule with sum cannot omit a column", hint)
			case e.Kind == datalog.Wildcard:
				u.Fail(e.Span, report.CodeDisjunction, "a branch of a rule with sum cannot have a wildcard", hint)
			case slices.ContainsFunc(bound, func(names map[string]bool) bool { return !names[e.Name] }):
				u.Fail(e.Span, report.CodeDisjunction, "only some branches of this rule with sum bind "+e.Name, hint)
			}
		})
	}
}
