package schema

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/build"
	"molly/dedalus/internal/report"
	"molly/dedalus/internal/unit"
	"molly/internal/base/nearest"
)

// This file moves named arguments to their columns. That precedes all checks, which therefore see one
// argument per column.

// labels returns the column name that each argument of the head was given with, or nil.
func labels(c *ast.Clause) (list []*ast.Named) {
	for _, col := range c.Cols {
		list = append(list, col.Label)
	}
	return list
}

// PlaceArguments orders the arguments of all clauses by column. It drops the clauses with errors.
func PlaceArguments(u *unit.Unit) {
	b := &u.Build
	incomplete := u.Broken        // a declaration may be in the text that could not be read
	failed := map[ast.Span]bool{} // by the last token, which all heads and branches of a rule share
	for _, c := range u.Clauses {
		if c.DefaultOf != nil || u.Canceled() {
			continue
		}
		b.Broken = false
		p := placement{b, u.Schemas, incomplete}
		p.head(c)
		c.Atoms(func(a *ast.Atom, _ bool) {
			p.atom(a)
			if slices.Contains(u.UnknownArity, a.Name) {
				b.Broken = true // the premise may omit columns
			}
		})
		if b.Broken {
			u.Broken, failed[c.Last] = true, true
		}
	}
	u.Clauses = slices.DeleteFunc(u.Clauses, func(c *ast.Clause) bool { return failed[c.Last] })
}

// placement orders the arguments of one clause.
type placement struct {
	builder    *build.Builder
	schemas    ast.Schemas
	incomplete bool
}

func (p placement) head(c *ast.Clause) {
	s, placed := p.place(ast.Named{Span: c.Span, Name: c.Name}, c.Cols)
	if s == nil {
		return
	}
	var missing []string
	for i, col := range placed {
		if col.Expr == nil {
			missing = append(missing, s.Columns[i])
		} else if col.Star && i > 0 {
			p.builder.MisplacedStar(col.Span)
		}
	}
	c.Cols = placed
	if missing == nil {
		return
	}
	subject, which := "this head of ", "column "
	hint := "only a premise can omit columns: add `" + missing[0] + ": …`"
	if c.Fact {
		subject = "this fact of "
	} else if c.Deletes {
		hint = "to delete the tuples with any value, add `" + missing[0] + ": _`"
	}
	if len(missing) > 1 {
		which = "columns "
	}
	p.builder.Fail(c.Span, report.CodeColumn, subject+c.Name+" has no value for "+which+strings.Join(missing, ", "), hint)
}

func (p placement) atom(a *ast.Atom) {
	if p.schemas[a.Name] == nil && cmp.Or(a.Labels...) == nil {
		return
	}
	var written []ast.Column
	for i, arg := range a.Args {
		written = append(written, ast.Column{Expr: arg, Label: a.Labels[i]})
	}
	s, placed := p.place(ast.Named{Span: a.Span, Name: a.Name}, written)
	if s == nil {
		return
	}
	a.Args, a.Labels = nil, nil
	for _, col := range placed {
		omitted := &ast.Expr{Pos: a.Pos, Kind: datalog.Wildcard}
		a.Args, a.Labels = append(a.Args, cmp.Or(col.Expr, omitted)), append(a.Labels, col.Label)
	}
}

// place returns a relation's declaration and the argument for each of its columns, which is zero if
// it is omitted. It returns nil if there is no declaration, and after an error.
func (p placement) place(relation ast.Named, written []ast.Column) (*ast.Schema, []ast.Column) {
	s := p.schemas[relation.Name]
	if s == nil {
		p.undeclared(relation, written)
		return nil, nil
	}
	placed := make([]ast.Column, len(s.Columns))
	at, byName := -1, false
	for i, col := range written {
		at++
		continues := i > 0 && col.Tuple && col.Function == written[i-1].Function // as I does in max<T, I>
		switch {
		case col.Label != nil:
			at, byName = p.column(s, col.Label), true
			if at < 0 {
				return nil, nil
			}
		case byName && !continues:
			p.builder.Fail(col.Span, report.CodeColumn, "a positional argument cannot follow a named one",
				"name its column too; the columns are "+strings.Join(s.Columns, ", "))
			return nil, nil
		}
		if at >= len(placed) {
			p.builder.Fail(col.Span, "arity", fmt.Sprintf("too many arguments: %s has %s", s.Name, ast.Columns(len(placed))),
				"it is declared as `"+s.String()+"`")
			return nil, nil
		}
		if placed[at].Expr != nil {
			where := cmp.Or(col.Label, &ast.Named{Span: col.Span})
			p.builder.Fail(where.Span, report.CodeColumn, p.schemas.Describe(s.Name, at)+" has two arguments",
				"remove one of them; the relation is declared as `"+s.String()+"`")
			return nil, nil
		}
		placed[at] = col
	}
	return s, placed
}

// column returns the index of the column that a label names. It returns -1 after an error.
func (p placement) column(s *ast.Schema, label *ast.Named) int {
	i := slices.Index(s.Columns, label.Name)
	if i < 0 {
		near := nearest.Word(label.Name, s.Columns)
		p.builder.Fail(label.Span, report.CodeColumn, s.Name+" has no column "+label.Name,
			cmp.Or(ast.DidYouMean(near), "the columns are "+strings.Join(s.Columns, ", ")))
		p.builder.FixWith(near, label.Replace(near))
	}
	return i
}

// undeclared rejects the named arguments of a relation without a declaration.
func (p placement) undeclared(relation ast.Named, written []ast.Column) {
	i := slices.IndexFunc(written, func(col ast.Column) bool { return col.Label != nil })
	if i < 0 {
		return
	}
	p.builder.Broken = true
	if p.incomplete {
		return
	}
	label := written[i].Label
	hint := fmt.Sprintf("declare all its columns in order: `relation %s(node, …);`", relation.Name)
	if near := nearest.Typo(relation.Name, p.schemas.Names()); near != "" {
		hint = ast.DidYouMean(near)
	}
	const format = "%s has no column %s, because no `relation` declaration names its columns"
	p.builder.Fail(label.Span, report.CodeColumn, fmt.Sprintf(format, relation.Name, label.Name), hint)
}
