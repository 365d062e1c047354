// Package focus chooses the violation that a cause, an outline and a figure explain.
package focus

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/provenance"
	"molly/verify"
)

// The ranks of violations, in the order in which they are explained. An obligation is often pending only
// because the run ends, or because safety has failed.
const (
	forbidden = iota // a tuple of never, which includes a history that is not linearizable
	overdue          // a transient tuple that has exceeded its bound
	pending          // a missing tuple of post, or a transient tuple without a bound
)

func rank(p *datalog.Program, v verify.Violation) int {
	switch {
	case v.Relation == p.Never:
		return forbidden
	case v.Final(p):
		return overdue
	}
	return pending
}

// Order returns a run's violations, beginning with the one to explain. Those that a longer run could
// clear come last.
func Order(p *datalog.Program, list []verify.Violation) []verify.Violation {
	return slices.SortedStableFunc(slices.Values(list), func(a, b verify.Violation) int {
		return rank(p, a) - rank(p, b)
	})
}

// First returns the violation to explain. The list must not be empty.
func First(p *datalog.Program, list []verify.Violation) verify.Violation { return Order(p, list)[0] }

// Outranks reports whether one run has a kind of violation that is explained before all those of another.
// Both lists must have a violation.
func Outranks(p *datalog.Program, list, other []verify.Violation) bool {
	return rank(p, First(p, list)) < rank(p, First(p, other))
}

// Goals returns the goals of some violations, in the sequence of [Order].
func Goals(p *datalog.Program, list []verify.Violation) []provenance.Goal {
	return verify.Goals(Order(p, list))
}
