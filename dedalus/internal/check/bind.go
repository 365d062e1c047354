package check

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/form/count"
	"molly/dedalus/internal/form/disjunction"
	"molly/dedalus/internal/report"
	"molly/dedalus/internal/unit"
	"molly/internal/base/nearest"
)

// bound checks that a rule is safe: every variable is bound by a plain column of a positive atom,
// or by an equality with a bound term.
func bound(u *unit.Unit, c *ast.Clause) {
	count.CheckBound(u, c)
	isBound := ast.BoundVariables(c)
	reported := map[string]bool{}
	check := func(e *ast.Expr, where, hint string) {
		e.Variables(func(v *ast.Expr) {
			if isBound[v.Name] || reported[v.Name] {
				return
			}
			reported[v.Name] = true
			if !disjunction.UnboundInBranch(u, c, v, where) {
				u.Fail(v.Span, "unbound", fmt.Sprintf("unbound variable %s in %s", v.Name, where), hint)
			}
		})
	}
	const how = "a variable is bound by a column of a positive atom, or by `==`"
	for _, col := range c.Cols {
		check(col.Expr, "the head", how)
	}
	for _, l := range c.Body {
		switch l.Kind {
		case datalog.Comparison:
			check(l.Left, "a comparison", how)
			check(l.Right, "a comparison", how)
		case datalog.Negative:
			for _, a := range l.Atom.Args {
				check(a, "a negated atom", "bind it in another premise, or write `_` for any value")
			}
		default:
			for _, a := range l.Atom.Args {
				check(a, "an expression", "an expression does not bind its variables; "+how)
			}
		}
	}
}

// singletons warns about variables that a rule uses only once. Rules with a sum aggregate are
// exempt, because each binding of such a variable contributes to the sum. So is the sender of a
// message, which the rule uses without naming it again.
func singletons(u *unit.Unit, c *ast.Clause) {
	if slices.ContainsFunc(append(c.OtherHeads(), c), (*ast.Clause).Sums) {
		return
	}
	repeated := repeatedVariables(c)
	bound := ast.BoundVariables(c)
	once := func(e *ast.Expr, hint, instead string) {
		e.Variables(func(v *ast.Expr) {
			if repeated[v.Pos] || !bound[v.Name] || strings.HasPrefix(v.Name, "_") {
				return
			}
			hint, harmless := hint, false
			switch {
			case instead == "":
			case e == v && u.HasString(v.Name):
				hint += fmt.Sprintf(", or `%q` to match that string", v.Name)
			case !onlyNamesLocation(c, v):
			case destinations(c) != nil && !resemblesConstant(u, v.Name):
				return
			default:
				hint, harmless = "use `_` to match any node", true
			}
			u.Warn(v.Span, report.CodeSingleUse, fmt.Sprintf("the variable %s is used only once", writtenName(c, v)), hint)
			if harmless {
				u.MarkHarmless()
			}
			if e == v {
				u.FixWith(instead, v.Span.Replace(instead))
			}
		})
	}
	for _, l := range c.Body {
		if l.Kind == datalog.Comparison {
			once(l.Left, "this premise binds a variable that is never used", "")
			once(l.Right, "this premise binds a variable that is never used", "")
			continue
		}
		for _, a := range l.Atom.Args {
			if hint := groupingHint(c, l, a); hint != "" {
				once(a, hint, "") // an automatic `_` would keep a missing group, and hide the warning
			} else {
				once(a, "use `_` to match any value", "_")
			}
		}
	}
}

// groupingHint returns the hint for a single-use argument whose values an aggregate merges, or "".
func groupingHint(c *ast.Clause, l *ast.Literal, arg *ast.Expr) string {
	const hint = "the %s is not grouped by %s; to group it, use %[2]s %s too, " +
		"or write `_` to combine all values of %[2]s"
	if l.Kind != datalog.Positive || arg.Kind != datalog.Variable {
		return ""
	}
	if l.Count != nil {
		return fmt.Sprintf(hint, "count", writtenName(c, arg), "outside the count")
	}
	if c.Timing == datalog.Asynchronous && onlyNamesLocation(c, arg) {
		return "" // combining the senders is the purpose of such a rule
	}
	for _, head := range append(c.OtherHeads(), c) {
		for _, col := range head.Cols {
			if col.Aggregate != datalog.NoAggregate && !col.Choose {
				return fmt.Sprintf(hint, col.Aggregate, arg.Name, "in the head")
			}
		}
	}
	return ""
}

// writtenName undoes the renaming of a variable that is local to several counts.
func writtenName(c *ast.Clause, v *ast.Expr) string {
	for _, k := range c.Counts {
		if name, renamed := k.Written[v.Name]; renamed {
			return name
		}
	}
	return v.Name
}

// onlyNamesLocation reports whether a single-use variable is the location of a rule, and no other atom
// binds a further variable. It could be a misspelling of such a variable, which would remove a join.
// The destination of a message does not count, because a node rarely sends to itself.
func onlyNamesLocation(c *ast.Clause, v *ast.Expr) bool {
	if c.Location() != v {
		return false
	}
	known := slices.Concat(c.Home().Args, destinations(c))
	isFurther := func(a *ast.Expr) bool {
		same := func(b *ast.Expr) bool { return ast.SameTerm(a, b) }
		return a.Kind == datalog.Variable && !slices.ContainsFunc(known, same)
	}
	for _, variant := range c.Combinations() {
		for _, l := range variant.Body {
			if l.Kind == datalog.Positive && slices.ContainsFunc(l.Atom.Args, isFurther) {
				return false
			}
		}
	}
	return true
}

// destinations returns the first column of each message that a rule sends.
func destinations(c *ast.Clause) (list []*ast.Expr) {
	for _, head := range append(c.OtherHeads(), c) {
		if head.Timing == datalog.Asynchronous && len(head.Cols) > 0 {
			list = append(list, head.Cols[0].Expr)
		}
	}
	return list
}

// resemblesConstant reports whether a variable could be a node without its quotes, or a misspelled
// constant. As a sender, it would let every node send the message.
func resemblesConstant(u *unit.Unit, name string) bool {
	var constants []string
	for _, k := range u.Consts {
		constants = append(constants, k.Name)
	}
	return u.IsNode(datalog.String(name)) || nearest.Typo(name, constants) != ""
}

// repeatedVariables returns the occurrences of variables that some combination of a rule's branches uses
// more than once.
func repeatedVariables(c *ast.Clause) map[datalog.Position]bool {
	repeated := map[datalog.Position]bool{}
	for _, variant := range c.Combinations() {
		uses := map[string]int{}
		variant.EachSharedVariable(func(v *ast.Expr) { uses[v.Name]++ })
		for _, k := range variant.Counts {
			uses[k.Result.Name]++
		}
		variant.EachVariable(func(v *ast.Expr) { repeated[v.Pos] = repeated[v.Pos] || uses[v.Name] > 1 })
	}
	return repeated
}
