package syntax

import "slices"

// Opener is a keyword that can begin a clause.
type Opener struct {
	Word string
	// Follows is the role of the token after the keyword: RoleHead if the keyword is a prefix of a
	// fact or rule, RoleStable if it declares a property of relations.
	Follows Role
	// Modifier means that the keyword begins a [Declaration], possibly with other modifiers.
	Modifier bool
	// List means that the clause is a comma-separated list.
	List bool
}

// openers serves the token roles, the formatter, the language server and the tests of the editors.
var openers = []Opener{
	{Word: "include", Follows: RoleFile},
	{Word: "const", Follows: RoleConstant},
	{Word: "role", Follows: RoleNodeSet, List: true},
	{Word: "stable", Follows: RoleStable, List: true, Modifier: true},
	{Word: "persistent", Follows: RoleStable, List: true, Modifier: true},
	{Word: "ghost", Follows: RoleStable, List: true, Modifier: true},
	{Word: "queue", Follows: RoleStable, List: true},
	{Word: "relation", Follows: RoleStable, List: true},
	{Word: "transient", Follows: RoleStable, List: true},
	{Word: "linearizable", Follows: RoleStable},
	{Word: "part", Follows: RoleStable},
	{Word: "may", Follows: RoleHead},
	{Word: "fault", Follows: RoleHead},
	{Word: "delete", Follows: RoleHead},
	{Word: "observe", Follows: RoleHead},
}

// Openers lists the keywords that can begin a clause.
func Openers() []Opener { return slices.Clone(openers) }

// OpenerOf returns the Opener for a word, or the zero Opener if there is none.
func OpenerOf(word string) Opener {
	for i := range openers {
		if openers[i].Word == word {
			return openers[i]
		}
	}
	return Opener{}
}

func isModifier(word string) bool { return OpenerOf(word).Modifier }

// isPrefix reports whether a word can precede the head of a clause.
func isPrefix(word string) bool { return OpenerOf(word).Follows == RoleHead }

// Declares returns the role of the name that the clause declares, which is its second token:
// RoleConstant, RoleNodeSet, or NoRole for any other clause.
func (c *Clause) Declares() Role {
	if len(c.Tokens) < 2 || c.Tokens[1].Type != Ident {
		return NoRole
	}
	if role := OpenerOf(c.Tokens[0].Value).Follows; role == RoleConstant || role == RoleNodeSet {
		return role
	}
	return NoRole
}
