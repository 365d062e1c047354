package check

import (
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
)

// NameSenders gives a variable to each sender that is written _, because a message or timer needs its value. All
// heads and branches of the rule get the same one, which the input of an optional rule refers to.
func NameSenders(u *unit.Unit) {
	for _, c := range u.Clauses {
		if (c.Timing != datalog.Asynchronous && !u.NodeTimer(c)) || !anonymousLocation(c) {
			continue
		}
		var copies []*ast.Clause
		taken := map[string]bool{}
		for _, variant := range c.Combinations() {
			copies = append(append(copies, variant), variant.OtherHeads()...)
		}
		for _, other := range copies {
			maps.Copy(taken, other.VariableNames())
		}
		name := ast.FreshName(taken, "_Sender")
		for _, other := range slices.DeleteFunc(copies, func(other *ast.Clause) bool { return !anonymousLocation(other) }) {
			*other.Location() = *other.Location().Variable(name)
			other.NamedSender = true
		}
	}
}

func anonymousLocation(c *ast.Clause) bool {
	return c.Location() != nil && c.Location().Kind == datalog.Wildcard
}
