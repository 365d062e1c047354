package dedalus

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
	"molly/dedalus/syntax"
)

// branchSpan returns the text of a branch, or its first token if it has several lines.
func (r *reporter) branchSpan(b *syntax.Branch) span {
	at := spanOf(b.First)
	if b.End.Pos.Line == at.pos.Line {
		before := syntax.Prefix(r.line(at.pos), b.End.Pos.Column-1)
		at.width = len([]rune(strings.TrimRight(before, " \t"))) - at.pos.Column + 1
	}
	return at
}

// culprit returns the branch of c to blame for a problem that only some variants have: the outermost one
// whose variants all have it. It returns nil if every variant has the problem.
func (c *clause) culprit(hasProblem func(*clause) bool) *syntax.Branch {
	healthy := slices.DeleteFunc(slices.Clone(c.variants), hasProblem)
	if len(healthy) == 0 {
		return nil
	}
	for _, b := range c.branches {
		if !slices.ContainsFunc(healthy, func(v *clause) bool { return slices.Contains(v.branches, b) }) {
			return b
		}
	}
	// Only the combination has the problem, so blame the first branch that a healthy variant avoids.
	i := slices.IndexFunc(c.branches, func(b *syntax.Branch) bool { return !slices.Contains(healthy[0].branches, b) })
	return c.branches[i]
}

// unboundInBranch reports a variable that some other variant of c binds, and returns whether it did.
func (ch *checker) unboundInBranch(c *clause, v *expr, where string) bool {
	lacks := func(variant *clause) bool { return !boundVariables(variant)[v.name] }
	b := c.culprit(lacks)
	if b == nil || encloses(b, v.pos) {
		return false
	}
	ch.fail(ch.branchSpan(b), "unbound",
		fmt.Sprintf("this branch does not bind %s, which is used in %s", v.name, where),
		fmt.Sprintf("bind %s in every branch, or outside the disjunction", v.name),
		ch.note(v.span, v.name+" is used here"))
	return true
}

// encloses reports whether a position of the same rule lies in a branch.
func encloses(b *syntax.Branch, at datalog.Position) bool {
	compare := func(t syntax.Token) int { return cmp.Or(at.Line-t.Pos.Line, at.Column-t.Pos.Column) }
	return compare(b.First) >= 0 && compare(b.End) < 0
}

// disjunctions checks that the variants of each rule can act as one rule.
func (ch *checker) disjunctions() {
	for _, c := range ch.clauses {
		if !c.leadsVariants() || ch.canceled() {
			continue
		}
		if ch.actsAtHome(c) {
			ch.sameLocation(c)
		}
		if c.sums() {
			ch.sameBindings(c)
		}
	}
}

// actsAtHome reports whether a rule is a step of the node at its location. Other rules only derive
// tuples, and may be observer rules, which read any node.
func (ch *checker) actsAtHome(c *clause) bool {
	return c.may || c.timing != datalog.Deductive && !ch.ghost(c.name)
}

// location returns the term at which a rule runs, or nil.
func (c *clause) location() *expr {
	if home := c.home(); home != nil {
		return home.args[0]
	}
	return nil
}

func (ch *checker) sameLocation(first *clause) {
	want := first.location()
	differs := func(c *clause) bool {
		got := c.location()
		if got == nil || want == nil {
			return got != want
		}
		return !sameTerm(got, want) && (got.kind != datalog.Wildcard || want.kind != datalog.Wildcard)
	}
	i := slices.IndexFunc(first.variants, differs)
	if i < 0 {
		return
	}
	var notes []Note
	if want != nil {
		notes = append(notes, ch.note(want.span, "with another branch, the rule runs here"))
	}
	at := ch.branchSpan(first.variants[i].culprit(differs))
	ch.fail(at, codeDisjunction, "this branch gives the rule another location",
		"begin the body with a premise at the rule's node, or write a rule for each location", notes...)
}

func (c *clause) sums() bool {
	return slices.ContainsFunc(c.cols, func(col column) bool { return col.aggregate == datalog.Sum })
}

// bindingColumns calls yield for the variables and wildcards whose values distinguish the bindings of
// a body, which a sum adds up.
func (c *clause) bindingColumns(yield func(*expr)) {
	for _, l := range c.outerPremises() {
		l.exprs(func(e *expr) {
			e.leaves(func(leaf *expr) {
				counted := slices.ContainsFunc(c.counts, func(k *count) bool { return k.result == leaf })
				matchesAny := leaf.kind == datalog.Wildcard && l.kind == datalog.Positive
				if leaf.kind == datalog.Variable && !counted || matchesAny {
					yield(leaf)
				}
			})
		})
	}
	for _, k := range c.counts {
		for _, v := range k.shared {
			yield(v)
		}
	}
}

// sameBindings checks that all branches of a sum bind the same variables. Otherwise nothing would define
// whether two branches contribute the same binding.
func (ch *checker) sameBindings(first *clause) {
	const hint = "a sum adds up distinct bindings, so give each column a variable, " +
		"and use the same variables in every branch"
	var bound []map[string]bool
	for _, c := range first.variants {
		bound = append(bound, boundVariables(c))
	}
	for _, c := range first.variants {
		inHead := (&clause{cols: c.cols}).variableNames() // if a branch lacks one of these, it is reported as unbound
		c.bindingColumns(func(e *expr) {
			inBranch := slices.ContainsFunc(c.branches, func(b *syntax.Branch) bool { return encloses(b, e.pos) })
			switch {
			case !inBranch || inHead[e.name]:
			case e.omitted():
				ch.fail(e.span, codeDisjunction, "a branch of a rule with sum cannot omit a column", hint)
			case e.kind == datalog.Wildcard:
				ch.fail(e.span, codeDisjunction, "a branch of a rule with sum cannot have a wildcard", hint)
			case slices.ContainsFunc(bound, func(names map[string]bool) bool { return !names[e.name] }):
				ch.fail(e.span, codeDisjunction, "only some branches of this rule with sum bind "+e.name, hint)
			}
		})
	}
}
