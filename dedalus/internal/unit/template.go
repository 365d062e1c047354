package unit

import (
	"maps"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/build"
	"molly/dedalus/syntax"
)

// Template generates clauses from Dedalus text, so that a form can state its rewriting in the language itself.
type Template struct {
	*Desugaring
	At ast.Span // the position of the generated clauses
	// Relation returns the relation for a name in the text, and the arguments that precede those in the text.
	Relation func(name string) (string, []*ast.Expr)
	Values   Values
}

// Values maps variables of a template to their terms. As an argument, one can stand for any number of columns.
type Values map[string][]*ast.Expr

// With returns a template with further values.
func (t Template) With(more Values) Template {
	t.Values = maps.Clone(t.Values)
	maps.Copy(t.Values, more)
	return t
}

// Number returns the value for an integer.
func (t Template) Number(n int) []*ast.Expr { return []*ast.Expr{t.At.Constant(datalog.Int(int64(n)))} }

// Text returns the value for a string.
func (t Template) Text(s string) []*ast.Expr { return []*ast.Expr{t.At.Constant(datalog.String(s))} }

// Clauses instantiates valid text. It can have several heads, and disjunctions without an aggregate.
func (t Template) Clauses(text string) (list []*ast.Clause) {
	b := build.Builder{Reporter: t.Reporter}
	for parsed := range syntax.ScanClauses("", text) {
		for _, c := range b.Heads(parsed.Tree()) {
			list = append(list, t.clause(c))
		}
	}
	return list
}

func (t Template) clause(c *ast.Clause) *ast.Clause {
	result := t.At.Rule(t.Relation(c.Name))
	result.Fact, result.When = c.Fact, c.When
	if c.When.Word == "next" {
		result.Timing = datalog.Inductive
	}
	for _, col := range c.Cols {
		for _, e := range t.terms(col.Expr) {
			result.Cols = append(result.Cols, ast.Column{Aggregate: col.Aggregate, Expr: e})
		}
	}
	for _, l := range c.Body {
		if l.Atom == nil {
			result.Body = append(result.Body, t.At.Comparison(t.terms(l.Left)[0], l.Op, t.terms(l.Right)[0]))
			continue
		}
		name, args := t.Relation(l.Atom.Name)
		for _, arg := range l.Atom.Args {
			args = append(args, t.terms(arg)...)
		}
		result.Body = append(result.Body, t.At.Premise(l.Kind, name, args))
	}
	return result
}

func (t Template) terms(e *ast.Expr) []*ast.Expr {
	if values, known := t.Values[e.Name]; known {
		return values
	}
	e.Span = t.At
	if e.Kind == datalog.Expression {
		e.Left, e.Right = t.terms(e.Left)[0], t.terms(e.Right)[0]
	}
	return []*ast.Expr{e}
}

// Declare registers a helper whose name has a suffix other than its purpose, and returns the name.
func (s *Desugaring) Declare(suffix string, helper datalog.Relation) string {
	name := s.unusedName(helper.For + "." + suffix)
	s.Helpers[name] = helper
	return name
}
