package dedalus

import (
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
)

// bound checks that a rule is safe: every variable is bound by a plain column of a positive atom,
// or by an equality with a bound term.
func (ch *checker) bound(c *clause) {
	ch.boundCounts(c)
	isBound := boundVariables(c)
	reported := map[string]bool{}
	check := func(e *expr, where, hint string) {
		e.variables(func(v *expr) {
			if isBound[v.name] || reported[v.name] {
				return
			}
			reported[v.name] = true
			if !ch.unboundInBranch(c, v, where) {
				ch.fail(v.span, "unbound", fmt.Sprintf("unbound variable %s in %s", v.name, where), hint)
			}
		})
	}
	const how = "a variable is bound by a column of a positive atom, or by `==`"
	for _, col := range c.cols {
		check(col.expr, "the head", how)
	}
	for _, l := range c.body {
		switch l.kind {
		case datalog.Comparison:
			check(l.left, "a comparison", how)
			check(l.right, "a comparison", how)
		case datalog.Negative:
			for _, a := range l.atom.args {
				check(a, "a negated atom", "bind it in another premise, or write `_` for any value")
			}
		default:
			for _, a := range l.atom.args {
				check(a, "an expression", "an expression does not bind its variables; "+how)
			}
		}
	}
}

// boundVariables returns the variables that the body of a rule binds.
func boundVariables(c *clause) map[string]bool {
	bound := map[string]bool{}
	for _, k := range c.counts {
		bound[k.result.name] = true
	}
	var equalities []*literal
	for _, l := range c.body {
		switch {
		case l.kind == datalog.Positive:
			for _, a := range l.atom.args {
				if a.kind == datalog.Variable {
					bound[a.name] = true
				}
			}
		case l.kind == datalog.Comparison && l.op == datalog.Equal:
			equalities = append(equalities, l)
		}
	}
	binds := func(x, e *expr) bool {
		if x.kind != datalog.Variable || bound[x.name] {
			return false
		}
		known := true
		e.leaves(func(l *expr) {
			if l.kind == datalog.Wildcard || (l.kind == datalog.Variable && !bound[l.name]) {
				known = false
			}
		})
		if known {
			bound[x.name] = true
		}
		return known
	}
	for again := true; again; {
		again = false
		for _, l := range equalities {
			again = binds(l.left, l.right) || binds(l.right, l.left) || again
		}
	}
	return bound
}

// singletons warns about variables that a rule uses only once. Rules with a sum aggregate are
// exempt, because each binding of such a variable contributes to the sum.
func (ch *checker) singletons(c *clause) {
	if slices.ContainsFunc(append(c.otherHeads(), c), (*clause).sums) {
		return
	}
	repeated := c.repeatedVariables()
	bound := boundVariables(c)
	once := func(e *expr, hint, instead string) {
		e.variables(func(v *expr) {
			if !repeated[v.pos] && bound[v.name] && !strings.HasPrefix(v.name, "_") {
				ch.warn(v.span, "single-use", fmt.Sprintf("the variable %s is used only once", v.name), hint)
				if e == v {
					ch.fixWith(instead, v.span.replace(instead))
				}
			}
		})
	}
	for _, l := range c.body {
		if l.kind == datalog.Comparison {
			once(l.left, "this premise binds a variable that is never used", "")
			once(l.right, "this premise binds a variable that is never used", "")
			continue
		}
		for _, a := range l.atom.args {
			once(a, "use `_` to match any value", "_")
		}
	}
}

// repeatedVariables returns the occurrences of variables that some combination of a rule's branches uses
// more than once.
func (c *clause) repeatedVariables() map[datalog.Position]bool {
	repeated := map[datalog.Position]bool{}
	for _, variant := range c.combinations() {
		uses := map[string]int{}
		variant.eachSharedVariable(func(v *expr) { uses[v.name]++ })
		for _, k := range variant.counts {
			uses[k.result.name]++
		}
		variant.eachVariable(func(v *expr) { repeated[v.pos] = repeated[v.pos] || uses[v.name] > 1 })
	}
	return repeated
}
