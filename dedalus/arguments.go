package dedalus

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
	"molly/dedalus/syntax"
	"molly/internal/base/nearest"
)

// This file moves named arguments to their columns. That precedes all checks, which therefore see one
// argument per column.

func labelOf(n *syntax.Label) *named {
	if n == nil {
		return nil
	}
	return &named{spanOf(n.Name), n.Name.Value}
}

// labels returns the column name that each argument of the head was given with, or nil.
func (c *clause) labels() (list []*named) {
	for _, col := range c.cols {
		list = append(list, col.label)
	}
	return list
}

// omitted reports whether e is the wildcard that stands for an omitted column. It has no text to edit.
func (e *expr) omitted() bool { return e.kind == datalog.Wildcard && e.width == 0 }

// placeArguments orders the arguments of all clauses by column. It drops the clauses with errors.
func (ld *loading) placeArguments() {
	b := &ld.build
	incomplete := ld.broken   // a declaration may be in the text that could not be read
	failed := map[span]bool{} // by the last token, which all heads and branches of a rule share
	for _, c := range ld.list {
		if c.defaultOf != nil || ld.canceled() {
			continue
		}
		b.broken = false
		p := placement{b, ld.schemas, incomplete}
		p.head(c)
		c.atoms(func(a *atom, _ bool) {
			p.atom(a)
			if slices.Contains(ld.unknownArity, a.name) {
				b.broken = true // the premise may omit columns
			}
		})
		if b.broken {
			ld.broken, failed[c.last] = true, true
		}
	}
	ld.list = slices.DeleteFunc(ld.list, func(c *clause) bool { return failed[c.last] })
}

// placement orders the arguments of one clause.
type placement struct {
	*builder
	schemas    schemas
	incomplete bool
}

func (p placement) head(c *clause) {
	s, placed := p.place(named{c.span, c.name}, c.cols)
	if s == nil {
		return
	}
	var missing []string
	for i, col := range placed {
		if col.expr == nil {
			missing = append(missing, s.columns[i])
		} else if col.star && i > 0 {
			p.misplacedStar(col.span)
		}
	}
	c.cols = placed
	if missing == nil {
		return
	}
	subject, which := "this head of ", "column "
	hint := "only a premise can omit columns: add `" + missing[0] + ": …`"
	if c.fact {
		subject = "this fact of "
	} else if c.deletes {
		hint = "to delete the tuples with any value, add `" + missing[0] + ": _`"
	}
	if len(missing) > 1 {
		which = "columns "
	}
	p.fail(c.span, codeColumn, subject+c.name+" has no value for "+which+strings.Join(missing, ", "), hint)
}

func (p placement) atom(a *atom) {
	if p.schemas[a.name] == nil && cmp.Or(a.labels...) == nil {
		return
	}
	var written []column
	for i, arg := range a.args {
		written = append(written, column{expr: arg, label: a.labels[i]})
	}
	s, placed := p.place(named{a.span, a.name}, written)
	if s == nil {
		return
	}
	a.args, a.labels = nil, nil
	for _, col := range placed {
		omitted := &expr{span: span{pos: a.pos}, kind: datalog.Wildcard}
		a.args, a.labels = append(a.args, cmp.Or(col.expr, omitted)), append(a.labels, col.label)
	}
}

// place returns a relation's declaration and the argument for each of its columns, which is zero if
// it is omitted. It returns nil if there is no declaration, and after an error.
func (p placement) place(relation named, written []column) (*schema, []column) {
	s := p.schemas[relation.name]
	if s == nil {
		p.undeclared(relation, written)
		return nil, nil
	}
	placed := make([]column, len(s.columns))
	at, byName := -1, false
	for i, col := range written {
		at++
		continues := i > 0 && col.tuple && col.function == written[i-1].function // as I does in max<T, I>
		switch {
		case col.label != nil:
			at, byName = p.column(s, col.label), true
			if at < 0 {
				return nil, nil
			}
		case byName && !continues:
			p.fail(col.span, codeColumn, "a positional argument cannot follow a named one",
				"name its column too; the columns are "+strings.Join(s.columns, ", "))
			return nil, nil
		}
		if at >= len(placed) {
			p.fail(col.span, "arity", fmt.Sprintf("too many arguments: %s has %s", s.name, columns(len(placed))),
				"it is declared as `"+s.String()+"`")
			return nil, nil
		}
		if placed[at].expr != nil {
			where := cmp.Or(col.label, &named{span: col.span})
			p.fail(where.span, codeColumn, p.schemas.describe(s.name, at)+" has two arguments",
				"remove one of them; the relation is declared as `"+s.String()+"`")
			return nil, nil
		}
		placed[at] = col
	}
	return s, placed
}

// column returns the index of the column that a label names. It returns -1 after an error.
func (p placement) column(s *schema, label *named) int {
	i := slices.Index(s.columns, label.name)
	if i < 0 {
		near := nearest.Word(label.name, s.columns)
		p.fail(label.span, codeColumn, s.name+" has no column "+label.name,
			cmp.Or(didYouMean(near), "the columns are "+strings.Join(s.columns, ", ")))
		p.fixWith(near, label.replace(near))
	}
	return i
}

// undeclared rejects the named arguments of a relation without a declaration.
func (p placement) undeclared(relation named, written []column) {
	i := slices.IndexFunc(written, func(col column) bool { return col.label != nil })
	if i < 0 {
		return
	}
	p.broken = true
	if p.incomplete {
		return
	}
	label := written[i].label
	hint := fmt.Sprintf("declare all its columns in order: `relation %s(node, …);`", relation.name)
	if near := nearest.Typo(relation.name, p.schemas.names()); near != "" {
		hint = didYouMean(near)
	}
	const format = "%s has no column %s, because no `relation` declaration names its columns"
	p.fail(label.span, codeColumn, fmt.Sprintf(format, relation.name, label.name), hint)
}
