// Package transient implements transient declarations.
package transient

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
	"molly/dedalus/internal/unit"
	"molly/dedalus/syntax"
)

const transientCode = "transient"

// Read reads a declaration.
func Read(u *unit.Unit, list []*syntax.Transient) {
	for _, n := range list {
		t := ast.Transient{Span: ast.SpanOf(n.Name), Name: n.Name.Value}
		if n.Within != nil {
			u.Build.Broken = false
			t.Within = u.Build.Term(&syntax.Expr{Token: *n.Within})
			u.Broken = u.Broken || u.Build.Broken
		}
		u.Transients = append(u.Transients, t)
	}
	for i, n := range list[1:] {
		if before := list[i].Name; n.Within != nil && list[i].Within == nil {
			u.Warn(ast.SpanOf(before), report.CodeHiddenWait,
				fmt.Sprintf("`within %s` bounds only %s, not %s", n.Within.Value, n.Name.Value, before.Value),
				"repeat the bound after each relation, or declare "+before.Value+" separately")
		}
	}
}

// Check checks that each declaration names a relation of the program once.
func Check(u *unit.Unit) {
	seen := map[string]ast.Span{}
	for _, t := range u.Transients {
		first, twice := seen[t.Name]
		seen[t.Name] = t.Span
		switch {
		case twice:
			u.Fail(t.Span, transientCode, t.Name+" is declared transient twice", "", u.Note(first, "first declared here"))
		case u.BuiltinOf(t.Name) != nil, u.Roles.Find(t.Name) != nil,
			slices.Contains([]string{ast.PreName, ast.PostName, ast.NeverName, ast.SometimesName}, t.Name):
			u.Fail(t.Span, transientCode, t.Name+" cannot be transient",
				"derive a relation that holds while something is outstanding, and declare that transient")
		case isBundledHistory(u, t.Name):
			u.Fail(t.Span, transientCode, t.Name+" is a ghost relation of a bundled spec, and keeps its tuples forever",
				"if you mean a relation of your own, rename it", u.Note(u.Declared[t.Name].Span, "declared here"))
		case !u.Defined(t.Name) && !u.Broken:
			u.UndefinedDeclaration(t.Named, transientCode)
		case u.IsNode(datalog.String(t.Name)) && u.Defined(ast.PreName):
			u.Fail(t.Span, transientCode, fmt.Sprintf("transient relation %s has the name of a node", t.Name), "rename one of them")
		}
		uniquePropertyName(u, t)
		if e := t.Within; e != nil && (e.Value.Type() != datalog.Integer || e.Value.Number() < 0 || e.Value.Number() > datalog.MaxWithin) {
			u.Fail(e.Span, transientCode, fmt.Sprintf("within takes a number or constant from 0 to %d", datalog.MaxWithin), "")
		}
	}
}

// isBundledHistory reports whether a bundled spec has a ghost relation that loses no tuple. An extension that expects
// those to disappear has taken the name for its own.
func isBundledHistory(u *unit.Unit, name string) bool {
	d := u.Declared[name]
	return u.Ghost(name) && u.Bundled[d.Pos.File] && d.Key == nil && !d.Deleted
}

func uniquePropertyName(u *unit.Unit, t ast.Transient) {
	for _, c := range u.Clauses {
		property := c.Name == ast.PreName || c.Name == ast.PostName || c.Name == ast.NeverName || c.Name == ast.SometimesName
		if property && len(c.Cols) > 0 && c.Cols[0].Value == datalog.String(t.Name) {
			u.Fail(c.Cols[0].Span, transientCode, fmt.Sprintf("the name %q is taken by a transient relation", t.Name),
				"give this property another name", u.Note(t.Span, "declared here"))
			return
		}
	}
}

// Lower returns the program with its transient relations, or nil after an error.
func Lower(u *unit.Unit, p *datalog.Program) *datalog.Program {
	if p == nil || u.Transients == nil {
		return p
	}
	if !p.CanAddTransients() {
		u.Fail(u.Transients[0].Span, transientCode, "a transient relation cannot be combined with this pre and post",
			"give them a name in their first column, derive them only with deductive rules, and let only post read pre",
			u.Note(u.ByName[ast.PreName].First, "pre is defined here"))
		return nil
	}
	var list []datalog.Transient
	for _, t := range u.Transients {
		id, _ := p.Lookup(t.Name)
		lowered := datalog.Transient{Relation: id, Bounded: t.Within != nil, Pos: t.Pos}
		if t.Within != nil {
			lowered.Within = int(t.Within.Value.Number())
		}
		list = append(list, lowered)
	}
	return p.WithTransients(list)
}
