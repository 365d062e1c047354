package check

import (
	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
)

// Named never rules can have different columns. The relation then has only the column of the name, and
// each rule keeps its other columns for reports.

// NamesEveryNever reports whether the first column of never only names independent invariants.
func NamesEveryNever(u *unit.Unit) bool {
	if !u.HasNever() || u.ByName[ast.NeverName].Reads != nil || u.Schemas[ast.NeverName] != nil || u.Declared[ast.NeverName] != nil {
		return false
	}
	rules := 0
	for _, c := range u.Clauses {
		named := len(c.Cols) > 0 && c.Cols[0].Value.Type() == datalog.Text
		if c.Name == ast.NeverName && named && !c.Fact && !c.May && c.Timing == datalog.Deductive && !c.Chooses() {
			rules++
		}
	}
	return rules == len(u.ByName[ast.NeverName].Defs)
}

// typeNever unifies the columns of the heads of named never rules, or abridges them if they differ.
func typeNever(u *unit.Unit, heads [][]side) {
	r := u.ByName[ast.NeverName]
	known := make([]datalog.Type, r.Columns)
	for _, head := range heads {
		u.AbridgesNever = u.AbridgesNever || len(head) != r.Columns
		for i, s := range head[:min(len(head), r.Columns)] {
			typ := s.Type
			if s.known {
				typ = u.Types.TypeOf(s.node)
			}
			if known[i] == datalog.Unknown {
				known[i] = typ
			}
			u.AbridgesNever = u.AbridgesNever || (typ != datalog.Unknown && typ != known[i])
		}
	}
	if u.AbridgesNever {
		r.Columns, r.Types = 1, r.Types[:1]
	}
	for _, head := range heads {
		for i, s := range head[:r.Columns] {
			unify(u, side{node: r.Types[i], known: true, relation: ast.NeverName, column: i}, s, s.At)
		}
	}
}
