package mutate

import (
	"slices"

	"molly/dedalus"
	"molly/dedalus/syntax"
)

// premiseHead makes a clause of a premise.
const premiseHead = "p(X) :- "

// literal parses a premise. Its positions are those after premiseHead.
func (s *Source) literal(premise Span) *syntax.Literal {
	if tree := syntax.Parse("", premiseHead+s.Text(premise)+";").Clauses[0].Tree(); tree != nil {
		return tree.Body.Literals[0]
	}
	return &syntax.Literal{}
}

// Reads returns the relation of a premise that is a positive atom, or "".
func (s *Source) Reads(premise Span) string {
	if a := s.literal(premise).Atom; a != nil {
		return a.Name.Value
	}
	return ""
}

// TestsRole reports whether a premise is the atom of a role.
func (s *Source) TestsRole(premise Span) bool { return s.IsRole(Atom{Name: s.Reads(premise)}) }

// Compared returns the named constants of a premise that is a comparison, and the number of its variables and counts.
func (s *Source) Compared(premise Span) (constants []dedalus.Constant, variables int) {
	var visit func(*syntax.Expr)
	visit = func(e *syntax.Expr) {
		if e == nil {
			return
		}
		named := func(k dedalus.Constant) bool { return k.Name == e.Token.Value }
		if i := slices.IndexFunc(s.Program.Constants(), named); i >= 0 {
			constants = append(constants, s.Program.Constants()[i])
		} else if e.Token.Type == syntax.Ident {
			variables++
		}
		visit(e.Left)
		visit(e.Right)
	}
	if c := s.literal(premise).Compare; c != nil {
		visit(c.Left)
		visit(c.Right)
	}
	return constants, variables
}
