// Package check has the checks of plain Dedalus: shapes, names, bindings, types, locations, strata and
// invariants.
package check

import "molly/dedalus/internal/unit"

// Shapes runs the checks that need only one clause.
func Shapes(u *unit.Unit) {
	for _, c := range u.Clauses {
		if u.Canceled() {
			return
		}
		shape(u, c)
		rowTimes(u, c.Rows)
	}
}

// Rules checks the variables and locations of each rule.
func Rules(u *unit.Unit) {
	for _, c := range u.Clauses {
		if u.Canceled() {
			return
		}
		if !c.Fact {
			bound(u, c)
			singletons(u, c)
			checkLocations(u, c)
			wideExemptions(u, c)
			similarVariables(u, c)
		}
	}
}
