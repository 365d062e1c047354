package may

import (
	"fmt"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
	"molly/failure"
)

// Check checks that no two inputs are the same tuple.
func Check(u *unit.Unit) {
	seen := map[string]*ast.Clause{}
	for _, c := range u.Clauses {
		if u.Canceled() {
			return
		}
		if !c.May {
			continue
		}
		if e := c.Limit; e != nil && (e.Value.Number() < 1 || e.Value.Number() > failure.MaxOccurrences) {
			u.Fail(e.Span, "may", fmt.Sprintf("the limit of an input must be a number or constant from 1 to %d", failure.MaxOccurrences), "")
		}
		if !c.Fact {
			continue
		}
		tuple := tuple(c)
		first := seen[tuple]
		if first == nil {
			seen[tuple] = c
			continue
		}
		hint := "remove one of them"
		if from, until := min(first.When.Time, c.When.Time), max(first.When.Last(), c.When.Last()); from < until {
			hint = fmt.Sprintf("to choose one of several times, use a range: `may %s@%d..%d`; to let it repeat, add `up to 2 times`", tuple, from, until)
		}
		u.Fail(c.Span, "may", fmt.Sprintf("optional input %s is declared twice", tuple), hint, u.Note(first.Span, "first declared here"))
	}
}

// tuple formats the tuple of a fact.
func tuple(c *ast.Clause) string {
	var args []datalog.Value
	for _, col := range c.Cols {
		args = append(args, col.Value)
	}
	text := datalog.FormatTuple(c.Name, args)
	if c.Everywhere {
		return strings.Replace(text, `""`, "*", 1)
	}
	return text
}
