package syntax

// NodeRole names a set of nodes: role writer = "w1", "w2". A role without nodes is reported later.
type NodeRole struct {
	Name  Token       `parser:"'role' @Ident"`
	Nodes []*NodeName `parser:"( '=' ( @@ ( ',' @@ )* )? )?"`
}

// NodeName is a node in a list.
type NodeName struct {
	Name Token `parser:"@String"`
}

const roleHint = "write `role writer = \"w1\", \"w2\";`"

const listHint = roleHint + " or, for a range, `role writer = \"w1..w5\";`"

// inRole explains a syntax error in a role declaration.
func (s stuck) inRole() (expected, hint string) {
	switch {
	case len(s.before) == 1:
		return "a name for the role", roleHint
	case len(s.before) == 2:
		return "`=`", roleHint
	case s.previous(1).Type == String:
		return "`,` or `;`", listHint
	}
	return "a node name in double quotes", listHint
}
