package dedalus

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"molly/datalog"
	"molly/dedalus/syntax"
	"molly/internal/base/nearest"
)

const codeColumn = "column"

// schema is the declaration relation vote(node, term, candidate), which names columns.
type schema struct {
	named
	columns []string
}

// schemas holds the relation declarations by name.
type schemas map[string]*schema

func (s *schema) String() string { return s.name + "(" + strings.Join(s.columns, ", ") + ")" }

func (all schemas) names() []string { return slices.Sorted(maps.Keys(all)) }

// describe refers to a column in a message: by its name if it has one, and else by its number.
func (all schemas) describe(relation string, column int) string {
	if s := all[relation]; s != nil && column < len(s.columns) {
		return fmt.Sprintf("column %s of %s", s.columns[column], relation)
	}
	return fmt.Sprintf("column %d of %s", column+1, relation)
}

// readSchemas reads a relation clause. A relation may be declared again with the same columns.
func (ld *loading) readSchemas(list []*syntax.Pattern) {
	if ld.schemas == nil {
		ld.schemas = schemas{}
	}
	for _, n := range list {
		s := &schema{named: named{spanOf(n.Name), n.Name.Value}}
		for _, c := range n.Columns {
			if c.Name.Value == "_" {
				ld.fail(spanOf(c.Name), codeColumn, "the wildcard cannot name a column", "give every column a name")
			} else if slices.Contains(s.columns, c.Name.Value) {
				ld.fail(spanOf(c.Name), codeColumn, "duplicate column name "+c.Name.Value, "rename one of them")
			}
			s.columns = append(s.columns, c.Name.Value)
		}
		if first := ld.schemas[s.name]; first == nil {
			ld.schemas[s.name] = s
		} else if !slices.Equal(first.columns, s.columns) {
			ld.fail(s.span, codeColumn, "conflicting declarations of "+s.name, "remove one of them",
				ld.note(first.span, "first declared here"))
		}
	}
}

// noteUnparsedSchemas records the relations that a clause with a syntax error was meant to declare.
func (ld *loading) noteUnparsedSchemas(c *syntax.Clause) {
	for i, role := range c.Roles() {
		if role == syntax.RoleStable && c.Tokens[0].Value == "relation" {
			ld.unknownArity = append(ld.unknownArity, c.Tokens[i].Value)
		}
	}
}

// schemaRelations checks that each relation declaration describes a relation of the program.
func (ch *checker) schemaRelations() {
	for _, name := range ch.schemas.names() {
		s, b := ch.schemas[name], ch.builtinOf(name)
		switch {
		case ch.roles.find(name) != nil:
			ch.fail(s.span, codeColumn, name+" is a role, so it has no columns to name", "remove the declaration")
		case b != nil && len(b.types) != len(s.columns):
			ch.fail(s.span, "arity",
				fmt.Sprintf("built-in relation %s has %s, not %d", name, columns(len(b.types)), len(s.columns)), "")
		case ch.byName[name] == nil && !ch.broken:
			undeclared := slices.DeleteFunc(ch.definedNames(), func(name string) bool { return ch.schemas[name] != nil })
			near := nearest.Similar(name, undeclared)
			ch.warn(s.span, "unread", "relation "+name+" is declared but never used", didYouMean(near))
		}
	}
}

// misplacedVariables warns about positional variables that are named like another column.
func (ch *checker) misplacedVariables() {
	if ch.schemas == nil {
		return
	}
	for _, c := range ch.clauses {
		if c.fact {
			continue
		}
		args, labels := c.args(), c.labels()
		for i, col := range c.cols {
			if col.aggregate == datalog.Count || col.aggregate == datalog.Sum {
				args[i] = &expr{kind: datalog.Wildcard} // the column does not hold the variable's value
			}
		}
		ch.misplacedIn(c.name, args, labels, c.timing == datalog.Asynchronous)
		c.atoms(func(a *atom, _ bool) { ch.misplacedIn(a.name, a.args, a.labels, false) })
	}
}

// misplacedIn checks the arguments of one head or atom. In a message that is sent, the location is
// exempt, because a reply exchanges the sender and the receiver.
func (ch *checker) misplacedIn(relation string, args []*expr, labels []*named, sent bool) {
	s := ch.schemas[relation]
	if s == nil || len(args) != len(s.columns) {
		return
	}
	for i, arg := range args {
		if arg.kind != datalog.Variable || labels[i] != nil || spelledAlike(arg.name, s.columns[i]) {
			continue
		}
		j := slices.IndexFunc(s.columns, func(column string) bool { return spelledAlike(arg.name, column) })
		if j < 0 || sameTerm(args[j], arg) || sent && (i == 0 || j == 0) {
			continue
		}
		ch.warn(arg.span, "wrong-column",
			fmt.Sprintf("%s is passed in %s, but is named like column %s",
				arg.name, ch.schemas.describe(relation, i), s.columns[j]),
			fmt.Sprintf("name the column that you mean: `%s: %s` or `%s: %[2]s`", s.columns[j], arg.name, s.columns[i]),
			ch.note(s.span, "declared here"))
	}
}

// spelledAlike reports whether two names differ at most in case and underscores.
func spelledAlike(a, b string) bool {
	return strings.EqualFold(strings.ReplaceAll(a, "_", ""), strings.ReplaceAll(b, "_", ""))
}

func (ch *checker) lowerSchemas(p *datalog.Program) {
	for i := range p.Relations {
		if s := ch.schemas[p.Relations[i].Name]; s != nil && p.Relations[i].For == "" {
			p.Relations[i].Columns = s.columns
		}
	}
}
