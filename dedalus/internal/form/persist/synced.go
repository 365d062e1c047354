package persist

import (
	"cmp"
	"fmt"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
	"molly/dedalus/syntax"
	"molly/internal/base/nearest"
)

// readSynced reads the option `synced by q` of a declaration. [datalog.Program.WithFaults] rewrites
// it, because its rules depend on the failure model.
func readSynced(u *unit.Unit, d *ast.Declaration, r *syntax.Declared) {
	for _, n := range r.SyncedBy {
		if d.Synced != nil {
			u.Fail(ast.SpanOf(n.Name), "stable", d.Name+" is synced by two relations", "")
		}
		d.Synced = &ast.Named{Span: ast.SpanOf(n.Name), Name: n.Name.Value}
	}
}

// CheckSynced checks declarations of the form `stable persistent p synced by q`.
func CheckSynced(u *unit.Unit) {
	for _, d := range u.Declarations {
		if d.Synced == nil || u.Broken {
			continue
		}
		switch flush := u.ByName[d.Synced.Name]; {
		case !u.IsStable(d.Name):
			u.Fail(d.Synced.Span, "stable", d.Name+" is not stable, so it cannot be synced",
				fmt.Sprintf("write `stable persistent %s synced by %s;`", d.Name, d.Synced.Name))
		case !u.Defined(d.Synced.Name):
			hint := cmp.Or(ast.DidYouMean(nearest.Similar(d.Synced.Name, u.DefinedNames())),
				fmt.Sprintf("define it with a rule such as `%s(N) :- commit(N, _);`", d.Synced.Name))
			u.Fail(d.Synced.Span, "stable", fmt.Sprintf("%s is synced by %s, which is not defined", d.Name, d.Synced.Name), hint)
		case flush.Columns != 1 || u.Types.TypeOf(flush.Types[0]) == datalog.Integer:
			u.Fail(d.Synced.Span, "stable", d.Synced.Name+" must have one column: the node that syncs",
				"derive a relation such as `flush(N)` from it", u.Note(flush.First, "defined here"))
		case u.Ghost(d.Synced.Name):
			u.Fail(d.Synced.Span, "ghost", "the protocol cannot read ghost relation "+d.Synced.Name, "")
		}
	}
}

// LowerSynced records `synced by` in the lowered program.
func LowerSynced(u *unit.Unit, p *datalog.Program) {
	for _, d := range u.Declarations {
		if id, ok := p.Lookup(d.Name); ok && d.Synced != nil {
			p.Relations[id].SyncedBy = d.Synced.Name
		}
	}
}
