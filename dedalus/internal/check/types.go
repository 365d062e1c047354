package check

import (
	"fmt"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
	"molly/dedalus/internal/unit"
	"molly/dedalus/syntax"
)

// InferTypes gives every column a type, and reports columns and comparisons that
// mix integers and strings.
func InferTypes(u *unit.Unit) {
	for _, r := range u.Relations {
		for range r.Columns {
			r.Types = append(r.Types, u.Types.Add())
		}
	}
	for _, r := range u.Relations {
		b := u.BuiltinOf(r.Name)
		if b == nil {
			continue
		}
		for i, typ := range b.Types {
			what := fmt.Sprintf("column %d of %s holds %ss", i+1, r.Name, typ)
			u.Types.Evidence[r.Types[i]] = unit.Evidence{Type: typ, At: ast.Span{}, Note: what}
		}
	}
	for _, declared := range u.Roles {
		if r := u.ByName[declared.Name]; r != nil && len(r.Types) > 0 {
			u.Types.Evidence[r.Types[0]] = unit.Evidence{Type: datalog.Text, At: declared.Span, Note: "the nodes of a role are strings"}
		}
	}
	var variables map[string]unit.TypeVar
	var neverHeads [][]side
	namedNevers := NamesEveryNever(u)
	for _, c := range u.Clauses {
		if u.Canceled() {
			return
		}
		// An aggregate collects the values of a variable from all branches, so they need one type.
		if c.Variants == nil || c.LeadsVariants() || !c.Aggregates() {
			variables = map[string]unit.TypeVar{}
		}
		head := clauseTypes(u, c, variables)
		if namedNevers && c.Name == ast.NeverName {
			neverHeads = append(neverHeads, head)
			continue
		}
		for i, s := range head {
			columnType(u, c.Name, i, c.Cols[i].Expr, s)
		}
	}
	if namedNevers {
		typeNever(u, neverHeads)
	}
}

// side is an operand of unification: a type variable or a concrete type.
type side struct {
	node  unit.TypeVar
	known bool // whether the side is the type variable in node, rather than a concrete type
	unit.Evidence
	term     *ast.Expr // the source term, for messages
	relation string    // set if the side is a column
	column   int
	schemas  ast.Schemas
}

// name describes an operand of type unification, for error messages.
func (s side) name() string {
	switch {
	case s.relation != "":
		return s.schemas.Describe(s.relation, s.column)
	case s.term == nil:
		return ""
	case s.term.Kind == datalog.Variable:
		return s.term.Name
	case s.term.Kind == datalog.Constant:
		return syntax.Brief(s.term.Value.String())
	default:
		return "the result"
	}
}

// constantHere holds the note for a constant that determines a type.
var constantHere = [...]string{datalog.Integer: "an integer here", datalog.Text: "a string here"}

// columnType adds the constraint that an argument has the type of its column.
func columnType(u *unit.Unit, name string, i int, e *ast.Expr, s side) {
	if r := u.ByName[name]; i < r.Columns {
		unify(u, side{node: r.Types[i], known: true, relation: name, column: i, schemas: u.Schemas}, s, e.Span)
	}
}

// clauseTypes adds the type constraints of one clause, except between its head and the head's relation.
// It returns the types of the head's columns.
func clauseTypes(u *unit.Unit, c *ast.Clause, variables map[string]unit.TypeVar) (head []side) {
	term := func(e *ast.Expr) side {
		s := side{At: e.Span, term: e}
		switch e.Kind {
		case datalog.Variable:
			n, ok := variables[e.Name]
			if !ok {
				n = u.Types.Add()
				variables[e.Name] = n
			}
			s.node, s.known = n, true
		case datalog.Constant:
			s.Type = e.Value.Type()
			s.Note = constantHere[s.Type]
		case datalog.Expression:
			s.Type, s.Note = datalog.Integer, "arithmetic gives an integer here"
		}
		return s
	}
	integer := func(e *ast.Expr, what string) {
		unify(u, term(e), side{Type: datalog.Integer, At: e.Span, Note: what}, e.Span)
	}
	operands := func(e *ast.Expr) {
		if e.Kind == datalog.Expression {
			e.Leaves(func(l *ast.Expr) { integer(l, "arithmetic needs an integer here") })
		}
	}
	for _, k := range c.Counts {
		integer(k.Result, "count gives an integer here")
	}
	// The body comes first, because it determines the types of the head's variables.
	for _, l := range c.Body {
		if l.Atom == nil {
			operands(l.Left)
			operands(l.Right)
			unify(u, term(l.Left), term(l.Right), l.Span)
			continue
		}
		for i, arg := range l.Atom.Args {
			operands(arg)
			columnType(u, l.Atom.Name, i, arg, term(arg))
		}
	}
	if t := c.Timer; t != nil {
		for _, duration := range []*ast.Expr{t.After, t.Every} {
			duration.Leaves(func(l *ast.Expr) { integer(l, "a duration needs an integer here") })
		}
	}
	for _, col := range c.Cols {
		operands(col.Expr)
		s := term(col.Expr)
		switch col.Aggregate {
		case datalog.Count:
			s = side{Type: datalog.Integer, At: col.Function, Note: "count gives an integer here"}
		case datalog.Sum:
			integer(col.Expr, "sum needs an integer here")
		}
		head = append(head, s)
	}
	return head
}

// unify makes two sides the same type, and reports a conflict at the given span.
func unify(u *unit.Unit, x, y side, at ast.Span) {
	t := &u.Types
	if x.known {
		x.Evidence = t.Evidence[t.Root(x.node)]
	}
	if y.known {
		y.Evidence = t.Evidence[t.Root(y.node)]
	}
	if x.Type != datalog.Unknown && y.Type != datalog.Unknown && x.Type != y.Type {
		conflict(u, x, y, at)
		return
	}
	switch {
	case x.known && y.known:
		a, b := t.Root(x.node), t.Root(y.node)
		if a == b {
			return
		}
		if b < a {
			a, b = b, a
		}
		if t.Evidence[a].Type == datalog.Unknown {
			t.Evidence[a] = t.Evidence[b]
		}
		t.Parent[b] = a
	case x.known:
		t.Learn(x.node, y.Evidence)
	case y.known:
		t.Learn(y.node, x.Evidence)
	}
}

func conflict(u *unit.Unit, x, y side, at ast.Span) {
	var notes []report.Note
	for _, s := range []side{x, y} {
		switch {
		case !s.At.Pos.IsValid():
			if s.Note != "" {
				notes = append(notes, report.Note{Text: s.Note})
			}
		case s.At.Pos != at.Pos || s.term == nil || s.term.Kind != datalog.Constant:
			notes = append(notes, u.Note(s.At, s.Note))
		}
	}
	if x.name() == "" || y.name() == "" {
		s, needed := x, y
		if s.name() == "" {
			s, needed = y, x
		}
		u.Fail(at, "type", fmt.Sprintf("%s is %s, but %s is needed here", s.name(), ast.WithArticle(s.Type), ast.WithArticle(needed.Type)), "", notes...)
		return
	}
	u.Fail(at, "type", fmt.Sprintf("%s is %s, but %s is %s", x.name(), ast.WithArticle(x.Type), y.name(), ast.WithArticle(y.Type)), "", notes...)
}
