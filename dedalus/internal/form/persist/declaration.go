package persist

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
	"molly/dedalus/syntax"
)

// Read reads a persistent or ghost clause.
func Read(u *unit.Unit, n *syntax.Declaration) {
	has := func(word string) bool {
		return slices.ContainsFunc(n.Words, func(w *syntax.Name) bool { return w.Name.Value == word })
	}
	for _, r := range n.Relations {
		d := &ast.Declaration{Span: ast.SpanOf(r.Name), Name: r.Name.Value, Ghost: has("ghost")}
		for _, c := range r.Columns {
			if c.Name.Value != "_" && slices.Contains(d.Columns, c.Name.Value) {
				u.Fail(ast.SpanOf(c.Name), d.Word(), "duplicate column name "+c.Name.Value, "")
			}
			d.Columns = append(d.Columns, c.Name.Value)
		}
		for _, k := range r.Key {
			i := slices.Index(d.Columns, k.Name.Value)
			if i < 0 || k.Name.Value == "_" {
				u.Fail(ast.SpanOf(k.Name), d.Word(), fmt.Sprintf("%s is not a column name of %s", k.Name.Value, d.Name),
					"the columns are "+strings.Join(d.Columns, ", "))
				continue
			}
			d.Key = append(d.Key, 0, i)
		}
		slices.Sort(d.Key)
		d.Key = slices.Compact(d.Key)
		extremeColumn(u, d, r)
		defaultValue(u, d, r)
		readSynced(u, d, r)
		if len(d.Key) == len(d.Columns) {
			d.Key = nil // every column is in the key, so tuples simply accumulate
		}
		if has("stable") {
			u.Stable = append(u.Stable, d.Named)
		}
		u.Declarations = append(u.Declarations, d)
	}
}

// MergeDeclarations indexes the declarations. A relation may be declared again with the same key.
func MergeDeclarations(u *unit.Unit) {
	u.Declared = map[string]*ast.Declaration{}
	u.Declarations = slices.DeleteFunc(u.Declarations, func(d *ast.Declaration) bool {
		first := u.Declared[d.Name]
		if first == nil {
			u.Declared[d.Name] = d
			return false
		}
		differs := len(d.Columns) != len(first.Columns) || !slices.Equal(d.Key, first.Key) || d.Extreme != first.Extreme
		if (d.Columns != nil && first.Columns != nil && differs) ||
			(d.Synced != nil && first.Synced != nil && d.Synced.Name != first.Synced.Name) {
			u.Fail(d.Span, d.Word(), "conflicting declarations of "+d.Name, "", u.Note(first.Span, "first declared here"))
		} else if d.Columns != nil {
			first.Columns, first.Key, first.Extreme = d.Columns, d.Key, d.Extreme
		}
		first.Ghost = first.Ghost || d.Ghost
		first.Initial, first.Synced = append(first.Initial, d.Initial...), cmp.Or(first.Synced, d.Synced)
		return true
	})
	if len(u.Declarations) > 0 {
		u.ExpandRows(func(name string) bool { return u.Keyed(name) || u.Ghost(name) })
	}
}

// Check checks declarations against the clauses that define their relations.
func Check(u *unit.Unit) {
	for _, d := range u.Declarations {
		switch r := u.ByName[d.Name]; {
		case u.BuiltinOf(d.Name) != nil:
			u.Fail(d.Span, d.Word(), fmt.Sprintf("%s is built in and cannot be declared %s", d.Name, d.Word()),
				"copy the tuples into a user-defined relation")
		case !u.Defined(d.Name):
			if !u.Broken && !u.IsStable(d.Name) {
				u.UndefinedDeclaration(d.Named, d.Word())
			}
		case d.Columns != nil && len(d.Columns) != r.Columns:
			u.Fail(d.Span, "arity", fmt.Sprintf("%s has %s here, but %d elsewhere", d.Name, ast.Columns(len(d.Columns)), r.Columns),
				"", u.Note(r.First, ast.Columns(r.Columns)+" here"))
		case d.Ghost && u.IsStable(d.Name):
			u.Fail(d.Span, "ghost", "ghost relation "+d.Name+" cannot be stable", "remove `stable`: restarts do not affect a ghost relation")
		}
	}
	for _, c := range u.Clauses {
		if d := u.Declared[c.Name]; d != nil && (d.Ghost || d.Key != nil) {
			writer(u, c, d)
		} else if d != nil && d.Deleted && ast.KeepsRelation(c) {
			u.Fail(c.Span, "delete", "this rule keeps every tuple of "+d.Name+", so `delete` has no effect",
				"remove the rule: the declaration already persists the relation", u.Note(d.Span, "declared here"))
		}
	}
}

// writer checks a clause that defines a ghost or keyed relation.
func writer(u *unit.Unit, c *ast.Clause, d *ast.Declaration) {
	subject := "keyed relation " + d.Name
	if d.Ghost {
		subject = "ghost relation " + d.Name
	}
	fail := func(problem, hint string) {
		u.Fail(c.Span, d.Word(), subject+problem, hint, u.Note(d.Span, "declared here"))
	}
	switch {
	case c.May && (c.Fact || d.Ghost):
		fail(" cannot be an input", "use another relation for the input, and derive "+d.Name+" from it")
	case c.Timing == datalog.Asynchronous:
		fail(" cannot be a message", "use another relation for the message, and derive "+d.Name+" from it")
	case d.Ghost && c.Chooses():
		fail(" cannot use choose", "make the choice in a protocol rule, and record its result")
	case d.Key == nil && !d.Deleted:
	case ast.KeepsRelation(c):
		fail(" keeps its old values because of this rule", "remove the rule: the declaration already persists the relation")
	case u.IsStable(d.Name) && u.WritesImmediately(c):
		fail(" is stable, so only @next rules can update it",
			"add `@next`; for an initial value, use a fact at time 1, or add `default 0` to the declaration")
	}
}
