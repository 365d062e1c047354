package dedalus

import "molly/dedalus/syntax"

// Malformed returns the encoding and syntax errors of a text. It runs no semantic checks.
func Malformed(name, text string) Diagnostics {
	r := newReporter()
	s := newSource(Source{Name: name, Text: text}, directory{})
	r.add(s)
	if s.checkEncoding(r) {
		for c := range syntax.ScanClauses(name, s.Text) {
			if r.tooManyErrors(c) {
				break
			}
			if p := c.Problem(); p != nil {
				r.unparsed(p)
			}
		}
	}
	return r.sorted()
}

// unparsed reports a clause's syntax error.
func (r *reporter) unparsed(p *syntax.Problem) {
	r.fail(span{position(p.Pos), p.Width}, "syntax", p.Message, p.Hint)
	d := &r.list[len(r.list)-1]
	for _, f := range p.Fixes {
		fix := Fix{Title: f.Title}
		for _, e := range f.Edits {
			fix.Edits = append(fix.Edits, Edit{position(e.Pos), e.Width, e.Text})
		}
		d.Fixes = append(d.Fixes, fix)
	}
}

// maxSyntaxErrors stops the parser on a file that is not a program at all.
const maxSyntaxErrors = 100

// tooManyErrors reports whether parsing should stop before a clause, and adds an error if so.
func (r *reporter) tooManyErrors(next *syntax.Clause) bool {
	if len(r.list) < maxSyntaxErrors || !r.list.HasErrors() {
		return false
	}
	r.fail(spanOf(next.End), "given-up", "too many errors; the rest of the file was not checked", "")
	return true
}
