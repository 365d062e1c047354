package datalog

// TestsRole reports whether a premise tests or enumerates the nodes of a role. Every node knows the
// roles, so the location of such a premise is irrelevant.
func (p *Program) TestsRole(l Literal) bool {
	return l.Kind != Comparison && p.Relations[l.Atom.Relation].Purpose == RoleHelper
}
