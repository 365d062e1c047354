package dedalus

import (
	"fmt"

	"molly/datalog"
)

// wideExemptions warns about an exemption that confuses the observer of a failure with the failed
// node: notin crash(X, _, _) is false for every X as soon as any node has crashed.
func (ch *checker) wideExemptions(c *clause) {
	for _, l := range c.body {
		if l.kind != datalog.Negative || !ch.observed(l.atom.name) || len(l.atom.args) < 2 {
			continue
		}
		observer, node := l.atom.args[0], l.atom.args[1]
		if observer.kind != datalog.Variable && observer.kind != datalog.Constant || node.kind != datalog.Wildcard {
			continue
		}
		text := writeTerm(observer)
		ch.warn(node.span, "wide-excuse",
			fmt.Sprintf("this exempts every node if any node fails: the first column of %s is the observer and the second is the failed node", l.atom.name),
			fmt.Sprintf("write `%s` for the failed node too; to mean any node, write `_` for the observer", text))
		if !node.omitted() {
			ch.fixWith(text, node.replace(text))
		}
	}
}

// writeTerm formats a variable or constant as source text.
func writeTerm(e *expr) string {
	if e.kind == datalog.Constant {
		return e.value.String()
	}
	return e.name
}
