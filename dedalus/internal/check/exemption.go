package check

import (
	"fmt"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
)

// wideExemptions warns about an exemption that confuses the observer of a failure with the failed
// node: notin crash(X, _, _) is false for every X as soon as any node has crashed.
func wideExemptions(u *unit.Unit, c *ast.Clause) {
	for _, l := range c.Body {
		if l.Kind != datalog.Negative || !u.Observed(l.Atom.Name) || len(l.Atom.Args) < 2 {
			continue
		}
		observer, node := l.Atom.Args[0], l.Atom.Args[1]
		if (observer.Kind != datalog.Variable && observer.Kind != datalog.Constant) || node.Kind != datalog.Wildcard {
			continue
		}
		text := writeTerm(observer)
		u.Warn(node.Span, "wide-excuse",
			fmt.Sprintf("this exempts every node if any node fails: the first column of %s is the observer and the second is the failed node", l.Atom.Name),
			fmt.Sprintf("write `%s` for the failed node too; to mean any node, write `_` for the observer", text))
		if !node.Omitted() {
			u.FixWith(text, node.Replace(text))
		}
	}
}

// writeTerm formats a variable or constant as source text.
func writeTerm(e *ast.Expr) string {
	if e.Kind == datalog.Constant {
		return e.Value.String()
	}
	return e.Name
}
