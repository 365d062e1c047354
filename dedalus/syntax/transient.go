package syntax

// Transient is a relation in a transient declaration: pending, or leaderless within 6.
type Transient struct {
	Name   Token  `parser:"@Ident"`
	Within *Token `parser:"( 'within' @( Int | Ident ) )?"`
}

const transientHint = "write `transient pending;`, or `transient pending within 6;` to limit the rounds"

// inTransient explains a syntax error in a transient declaration.
func (s stuck) inTransient() (expected, hint string) {
	switch previous := s.previous(1).Value; {
	case len(s.before) == 1, previous == ",":
		return "a relation", transientHint
	case len(s.before) == 2, s.previous(2).Value == ",":
		if s.token().Value == "(" {
			return "`within`, `,` or `;`", "the declaration covers all tuples of a relation; for some of them, derive another relation"
		}
		return "`within`, `,` or `;`", transientHint
	case previous == "within" && (len(s.before) == 3 || s.previous(3).Value == ","):
		return "a number of rounds", transientHint
	}
	return "`,` or `;`", transientHint
}
