// Package heads implements rules with several heads.
package heads

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
)

// Check rejects the heads whose result the other heads of their rule would seem to use.
func Check(u *unit.Unit) {
	for _, c := range u.Clauses {
		if c.Heads == nil {
			continue
		}
		for _, col := range c.Cols {
			sharedColumn(u, c, col)
		}
	}
}

func sharedColumn(u *unit.Unit, c *ast.Clause, col ast.Column) {
	uses := func(h *ast.Clause) bool {
		return slices.ContainsFunc(h.Cols, func(other ast.Column) bool {
			return other.Aggregate == datalog.NoAggregate && (&ast.Clause{Cols: []ast.Column{other}}).VariableNames()[col.Name]
		})
	}
	others := c.OtherHeads()
	user := slices.IndexFunc(others, uses)
	switch {
	case col.Choose:
		u.Fail(col.Function, "heads", "a head with choose cannot share its body: the other heads would fire for every option",
			"make the choice in a rule of its own and read the result here; to handle one message at a time, declare a `queue`")
	case (col.Aggregate == datalog.Max || col.Aggregate == datalog.Min) && user >= 0:
		u.Fail(col.Function, "heads",
			fmt.Sprintf("%s takes the %s of %s, but %s would be derived for every %[3]s", c.Name, col.Aggregate, col.Name, others[user].Name),
			"compute the "+col.Aggregate.String()+" in a rule of its own and read the result here")
	case col.Kind == datalog.Wildcard && c.May && c.Deletes && c == c.Heads[0]:
		u.Fail(col.Span, "heads", "the first head names the input of an optional rule, so it cannot have a wildcard",
			"put another head first")
	}
}

// OnlyReplies reports whether a relation is only sent, by rules that have another head which is read.
// Such a rule has an effect even if no node handles the message.
func OnlyReplies(u *unit.Unit, r *unit.Relation) bool {
	read := func(h *ast.Clause) bool { return len(u.ByName[h.Name].Reads) > 0 }
	return !slices.ContainsFunc(u.Clauses, func(c *ast.Clause) bool {
		return c.Name == r.Name && (c.Timing != datalog.Asynchronous || !slices.ContainsFunc(c.Heads, read))
	})
}

// OnlyNamesInput reports whether a relation is only the first of several heads of may or fault rules.
// Its columns decide which of the other heads fire together, so it needs no reader.
func OnlyNamesInput(u *unit.Unit, r *unit.Relation) bool {
	return !slices.ContainsFunc(u.Clauses, func(c *ast.Clause) bool {
		return c.Name == r.Name && (!c.May || c.Heads == nil || c.Heads[0].Pos != c.Pos)
	})
}
