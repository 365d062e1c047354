package dedalus

import (
	"context"

	"molly/dedalus/syntax"
)

// Reload checks the program again with other contents for its sources, in the order of
// [Program.Sources]. It reads no files and ignores include clauses. Overridden constants and
// selected properties are kept. The program is nil if there is an error.
func (p *Program) Reload(ctx context.Context, files []*syntax.File) (*Program, Diagnostics) {
	var current *syntax.File
	l := Loader{Context: ctx, Constants: map[string]string{}}
	l.Syntax = func(string, string) *syntax.File { return current }
	for _, k := range p.constants {
		if k.Given {
			l.Constants[k.Name] = k.Value.String()
		}
	}
	ld := newLoading(l)
	ld.reloading = true
	for i, s := range p.sources {
		current, s.Text = files[i], files[i].Text
		ld.read(newSource(s, directory{}))
	}
	q, found := ld.finish()
	if q == nil {
		return nil, found
	}
	q, err := q.Select(p.selected...)
	if err != nil {
		return nil, append(found, Diagnostic{Severity: Error, Code: "invariant", Message: err.Error()})
	}
	return q, found
}
