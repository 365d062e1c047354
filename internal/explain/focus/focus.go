// Package focus chooses the violation that a cause, an outline and a figure explain.
package focus

import (
	"slices"

	"molly/datalog"
	"molly/provenance"
	"molly/verify"
)

// Order returns a run's violations, beginning with the one to explain. Tuples of never go before
// transient tuples, which are often pending only because the run ends or because safety has failed.
func Order(p *datalog.Program, list []verify.Violation) []verify.Violation {
	never := slices.IndexFunc(list, func(v verify.Violation) bool { return v.Relation == p.Never })
	if never < 0 || p.TransientOf(list[0].Fact) == nil {
		return list
	}
	return slices.Concat(list[never:], list[:never])
}

// Goals returns the goals of some violations, in the sequence of [Order].
func Goals(p *datalog.Program, list []verify.Violation) []provenance.Goal {
	return verify.Goals(Order(p, list))
}
