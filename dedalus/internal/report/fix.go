package report

import (
	"cmp"
	"slices"

	"molly/dedalus/internal/ast"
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
