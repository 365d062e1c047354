package dedalus

import (
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
	"molly/dedalus/syntax"
)

// Malformed returns the encoding and syntax errors of a text. It runs no semantic checks.
func Malformed(name, text string) Diagnostics {
	r := report.New()
	s := newSource(Source{Name: name, Text: text}, directory{})
	r.Add(s.lines)
	if s.checkEncoding(r) {
		for c := range syntax.ScanClauses(name, s.Text) {
			if tooManyErrors(r, c) {
				break
			}
			if p := c.Problem(); p != nil {
				unparsed(r, p)
			}
		}
	}
	return diagnosticsOf(r.Sorted())
}

// unparsed reports a clause's syntax error.
func unparsed(r *report.Reporter, p *syntax.Problem) {
	r.Fail(ast.Span{Pos: ast.Position(p.Pos), Width: p.Width}, "syntax", p.Message, p.Hint)
	d := &r.List[len(r.List)-1]
	for _, f := range p.Fixes {
		fix := report.Fix{Title: f.Title}
		for _, e := range f.Edits {
			fix.Edits = append(fix.Edits, ast.Edit{Pos: ast.Position(e.Pos), Width: e.Width, Text: e.Text})
		}
		d.Fixes = append(d.Fixes, fix)
	}
}

// maxSyntaxErrors stops the parser on a file that is not a program at all.
const maxSyntaxErrors = 100

// tooManyErrors reports whether parsing should stop before a clause, and adds an error if so.
func tooManyErrors(r *report.Reporter, next *syntax.Clause) bool {
	if len(r.List) < maxSyntaxErrors || !r.Failed() {
		return false
	}
	r.Fail(ast.SpanOf(next.End), "given-up", "too many errors; the rest of the file was not checked", "")
	return true
}
