// Package linearizable implements the declaration that a history of calls and returns is linearizable.
// It is rewritten to ghost rules that monitor the history; see monitor.go.
package linearizable

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
	"molly/dedalus/syntax"
)

const code = "linearizable"

// The columns of call(Client, Id, Operation, Argument…) and done(Client, Id, Result).
const (
	operationColumn = 2
	resultColumn    = 2
	fixedColumns    = 3
)

// Read reads a declaration.
func Read(u *unit.Unit, n *syntax.Linearizable) {
	named := func(t syntax.Token) ast.Named { return ast.Named{Span: ast.SpanOf(t), Name: t.Value} }
	l := &ast.Linearizable{
		Span: ast.SpanOf(n.Keyword), Call: named(n.Call), Done: named(n.Done), Object: named(n.Object), PerKey: n.PerKey,
	}
	for _, e := range n.Initial {
		l.Initial = append(l.Initial, u.Build.Expression(e))
	}
	if l.Initial == nil {
		l.Initial = []*ast.Expr{l.Object.Constant(datalog.Int(0))}
	}
	if n.Open != nil {
		l.Open = u.Build.Term(&syntax.Expr{Token: *n.Open})
	}
	u.Linearizables = append(u.Linearizables, l)
}

// declaration is a declaration with its program.
type declaration struct {
	*ast.Linearizable
	u *unit.Unit
}

// name returns the name of the property.
func (d declaration) name() string {
	if len(d.u.Linearizables) > 1 {
		return "linearizable " + d.Call.Name
	}
	return "linearizable"
}

func (d declaration) types(relation string) (list []datalog.Type) {
	for _, v := range d.u.ByName[relation].Types {
		list = append(list, d.u.Types.TypeOf(v))
	}
	return list
}

func (d declaration) keyColumns() int {
	if d.PerKey {
		return 1
	}
	return 0
}

// arguments returns the types of a call's arguments, without its key.
func (d declaration) arguments() []datalog.Type {
	return d.types(d.Call.Name)[fixedColumns+d.keyColumns():]
}

func (d declaration) result() datalog.Type { return d.types(d.Done.Name)[resultColumn] }

// zero returns a constant of some type.
func zero(at ast.Span, t datalog.Type) *ast.Expr {
	if t == datalog.Text {
		return at.Constant(datalog.String(""))
	}
	return at.Constant(datalog.Int(0))
}

// Check checks each declaration with its object, and sizes its monitor.
func Check(u *unit.Unit) {
	for _, l := range u.Linearizables {
		d := declaration{l, u}
		for _, step := range []func(){d.checkNames, d.checkColumns, d.checkInitial, d.checkObject, d.allotSlots} {
			if !u.Broken && !u.Failed() {
				step()
			}
		}
	}
}

func (d declaration) checkNames() {
	u := d.u
	for _, r := range []ast.Named{d.Call, d.Done} {
		if !u.Defined(r.Name) {
			u.UndefinedDeclaration(r, code)
		}
	}
	first := u.Linearizables[slices.IndexFunc(u.Linearizables, func(l *ast.Linearizable) bool { return l.Call.Name == d.Call.Name })]
	switch {
	case u.Language < 2:
		u.Fail(d.Span, code, "linearizable needs version 2 of the language", "remove `language=1` from the directive")
	case d.Call.Name == d.Done.Name:
		u.Fail(d.Done.Span, code, "the calls and the returns need different relations", "")
	case first != d.Linearizable:
		u.Fail(d.Call.Span, code, d.Call.Name+" is declared linearizable twice", "", u.Note(first.Span, "first declared here"))
	}
	for _, c := range u.Clauses {
		if c.Name != ast.NeverName {
			continue
		}
		if c.Fact || c.Timing != datalog.Deductive || u.ByName[c.Name].Reads != nil || u.Declared[c.Name] != nil ||
			d.types(c.Name)[0] == datalog.Integer {
			u.Fail(c.Span, code, "this never rule cannot be combined with linearizable",
				"give it a name in its first column, make it deductive, and let no rule read never")
		} else if c.Cols[0].Value == datalog.String(d.name()) {
			u.Fail(c.Cols[0].Span, code, fmt.Sprintf("the name %q is taken by a declaration", d.name()), "give this property another name")
		}
	}
}

func (d declaration) checkColumns() {
	call, done := d.types(d.Call.Name), d.types(d.Done.Name)
	fail := func(r ast.Named, problem string) {
		hint := fmt.Sprintf("the calls come first, as (Client, Id, Operation, %sArgument…), and then the returns, as (Client, Id, Result)",
			strings.Repeat("Key, ", d.keyColumns()))
		d.u.Fail(r.Span, code, problem, hint, d.u.Note(d.u.ByName[r.Name].First, "defined here"))
	}
	switch least := fixedColumns + d.keyColumns(); {
	case len(done) != fixedColumns:
		fail(d.Done, fmt.Sprintf("%s has %s, but needs %d", d.Done.Name, ast.Columns(len(done)), fixedColumns))
	case len(call) < least:
		fail(d.Call, fmt.Sprintf("%s has %s, but needs at least %d", d.Call.Name, ast.Columns(len(call)), least))
	case slices.Contains(call, datalog.Unknown):
		fail(d.Call, d.Call.Name+" has a column that no rule gives a value")
	case slices.Contains(done, datalog.Unknown):
		fail(d.Done, d.Done.Name+" has a column that no rule gives a value")
	case call[0] != datalog.Text || call[operationColumn] != datalog.Text:
		fail(d.Call, "the client and the operation in "+d.Call.Name+" must be strings")
	case call[0] != done[0] || call[1] != done[1]:
		fail(d.Done, fmt.Sprintf("the client and the ID in %s must have the same types as in %s", d.Done.Name, d.Call.Name))
	}
}

func (d declaration) checkInitial() {
	for _, e := range d.Initial {
		if e.Kind != datalog.Constant {
			d.u.Fail(e.Span, code, "an initial state must be a number, a string or a constant", "strings need double quotes")
		}
	}
}
