package persist

import (
	"fmt"

	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
)

// CheckStable checks the stable declarations.
func CheckStable(u *unit.Unit) {
	for _, s := range u.Stable {
		r := u.ByName[s.Name]
		switch {
		case u.BuiltinOf(s.Name) != nil:
			u.Fail(s.Span, "stable", fmt.Sprintf("%s is built in and cannot be stable", s.Name), "copy the tuples into a user-defined relation")
		case !u.Defined(s.Name) && !u.Broken:
			u.UndefinedDeclaration(s, "stable")
		case r != nil && !u.Broken && !u.Written(s.Name) && u.Declared[s.Name] == nil:
			args := ast.Arguments(r.Columns)
			u.Warn(s.Span, "unkept", fmt.Sprintf("%s is stable, but no @next rule derives it, so it does not survive a restart", s.Name),
				fmt.Sprintf("only tuples derived by @next rules are stored: `%s(%s)@next :- %s(%s);`", s.Name, args, s.Name, args))
		}
	}
}
