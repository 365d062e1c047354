// Package schema implements relation declarations and named arguments.
package schema

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
	"molly/dedalus/internal/unit"
	"molly/dedalus/syntax"
	"molly/internal/base/nearest"
)

// Read reads a relation clause. A relation may be declared again with the same columns.
func Read(u *unit.Unit, list []*syntax.Pattern) {
	if u.Schemas == nil {
		u.Schemas = ast.Schemas{}
	}
	for _, n := range list {
		s := &ast.Schema{Span: ast.SpanOf(n.Name), Name: n.Name.Value}
		for _, c := range n.Columns {
			if c.Name.Value == "_" {
				u.Fail(ast.SpanOf(c.Name), report.CodeColumn, "the wildcard cannot name a column", "give every column a name")
			} else if slices.Contains(s.Columns, c.Name.Value) {
				u.Fail(ast.SpanOf(c.Name), report.CodeColumn, "duplicate column name "+c.Name.Value, "rename one of them")
			}
			s.Columns = append(s.Columns, c.Name.Value)
		}
		if first := u.Schemas[s.Name]; first == nil {
			u.Schemas[s.Name] = s
		} else if !slices.Equal(first.Columns, s.Columns) {
			u.Fail(s.Span, report.CodeColumn, "conflicting declarations of "+s.Name, "remove one of them",
				u.Note(first.Span, "first declared here"))
		}
	}
}

// NoteUnparsedSchemas records the relations that a clause with a syntax error was meant to declare.
func NoteUnparsedSchemas(u *unit.Unit, c *syntax.Clause) {
	for i, role := range c.Roles() {
		if role == syntax.RoleStable && c.Tokens[0].Value == "relation" {
			u.UnknownArity = append(u.UnknownArity, c.Tokens[i].Value)
		}
	}
}

// Check checks that each relation declaration describes a relation of the program.
func Check(u *unit.Unit) {
	for _, name := range u.Schemas.Names() {
		s, b := u.Schemas[name], u.BuiltinOf(name)
		switch {
		case u.Roles.Find(name) != nil:
			u.Fail(s.Span, report.CodeColumn, name+" is a role, so it has no columns to name", "remove the declaration")
		case b != nil && len(b.Types) != len(s.Columns):
			u.Fail(s.Span, "arity",
				fmt.Sprintf("built-in relation %s has %s, not %d", name, ast.Columns(len(b.Types)), len(s.Columns)), "")
		case u.ByName[name] == nil && !u.Broken:
			undeclared := slices.DeleteFunc(u.DefinedNames(), func(name string) bool { return u.Schemas[name] != nil })
			near := nearest.Similar(name, undeclared)
			u.Warn(s.Span, "unread", "relation "+name+" is declared but never used", ast.DidYouMean(near))
		}
	}
}

// CheckVariables warns about positional variables that are named like another column.
func CheckVariables(u *unit.Unit) {
	if u.Schemas == nil {
		return
	}
	for _, c := range u.Clauses {
		if c.Fact {
			continue
		}
		args, labels := c.Args(), labels(c)
		for i, col := range c.Cols {
			if col.Aggregate == datalog.Count || col.Aggregate == datalog.Sum {
				args[i] = &ast.Expr{Kind: datalog.Wildcard} // the column does not hold the variable's value
			}
		}
		misplacedIn(u, c.Name, args, labels, c.Timing == datalog.Asynchronous)
		c.Atoms(func(a *ast.Atom, _ bool) {
			args := a.Args
			if c.NamedSender && len(args) > 0 && args[0] == c.Location() {
				args = slices.Concat([]*ast.Expr{{Kind: datalog.Wildcard}}, args[1:]) // as in the source
			}
			misplacedIn(u, a.Name, args, a.Labels, false)
		})
	}
}

// misplacedIn checks the arguments of one head or atom. In a message that is sent, the location is
// exempt, because a reply exchanges the sender and the receiver.
func misplacedIn(u *unit.Unit, relation string, args []*ast.Expr, labels []*ast.Named, sent bool) {
	s := u.Schemas[relation]
	if s == nil || len(args) != len(s.Columns) {
		return
	}
	for i, arg := range args {
		if arg.Kind != datalog.Variable || labels[i] != nil || spelledAlike(arg.Name, s.Columns[i]) {
			continue
		}
		j := slices.IndexFunc(s.Columns, func(column string) bool { return spelledAlike(arg.Name, column) })
		if j < 0 || ast.SameTerm(args[j], arg) || (sent && (i == 0 || j == 0)) {
			continue
		}
		u.Warn(arg.Span, "wrong-column",
			fmt.Sprintf("%s is passed in %s, but is named like column %s",
				arg.Name, u.Schemas.Describe(relation, i), s.Columns[j]),
			fmt.Sprintf("name the column that you mean: `%s: %s` or `%s: %[2]s`", s.Columns[j], arg.Name, s.Columns[i]),
			u.Note(s.Span, "declared here"))
	}
}

// spelledAlike reports whether two names differ at most in case and underscores.
func spelledAlike(a, b string) bool {
	return strings.EqualFold(strings.ReplaceAll(a, "_", ""), strings.ReplaceAll(b, "_", ""))
}

// Lower records the declarations in the lowered program.
func Lower(u *unit.Unit, p *datalog.Program) {
	for i := range p.Relations {
		if s := u.Schemas[p.Relations[i].Name]; s != nil && p.Relations[i].For == "" {
			p.Relations[i].Columns = s.Columns
		}
	}
}
