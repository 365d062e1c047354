package report

import (
	"cmp"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/syntax"
)

// Fix attaches a fix to the last diagnostic.
func (r *Reporter) Fix(title string, edits ...ast.Edit) {
	slices.SortFunc(edits, func(a, b ast.Edit) int {
		return cmp.Or(cmp.Compare(a.Pos.File, b.Pos.File), cmp.Compare(a.Pos.Line, b.Pos.Line), cmp.Compare(a.Pos.Column, b.Pos.Column))
	})
	d := &r.List[len(r.List)-1]
	d.Fixes = append(d.Fixes, Fix{title, slices.Compact(edits)}) // heads and branches have copies of a premise
}

// FixWith attaches the fix "write `text`" to the last diagnostic, unless text is empty.
func (r *Reporter) FixWith(text string, edits ...ast.Edit) {
	if text != "" {
		r.Fix("write `"+text+"`", edits...)
	}
}

// InsertAbove returns a fix that inserts a clause on a new line above the clause whose name is at a position of a
// line. It returns nil if that clause does not start the line.
func InsertAbove(at datalog.Position, line, clause string) []Fix {
	before := strings.TrimSpace(syntax.Prefix(line, at.Column-1))
	if before != "" && before != "may" && before != "fault" {
		return nil
	}
	at.Column = 1
	return []Fix{{"write `" + clause + "`", []ast.Edit{{Pos: at, Text: clause + "\n"}}}}
}
