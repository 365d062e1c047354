package dedalus

import (
	"context"
	"slices"

	"molly/dedalus/internal/unit"
	"molly/dedalus/syntax"
)

// Reload checks the program again with other contents for its sources, in the order of
// [Program.Sources]. It reads no files and ignores new include clauses. Overridden constants and
// roles, accepted doubts, a removed guard and selected properties are kept. The program is nil if there is an error.
func (p *Program) Reload(ctx context.Context, files []*syntax.File) (*Program, Diagnostics) {
	return p.reload(ctx, files, p.meaning.Legacy)
}

func (p *Program) parsed() (files []*syntax.File) {
	for _, s := range p.sources {
		files = append(files, syntax.Parse(s.Name, s.Text))
	}
	return files
}

func (p *Program) reload(ctx context.Context, files []*syntax.File, meaning unit.Legacy) (*Program, Diagnostics) {
	l := Loader{Context: ctx, Constants: map[string]string{}, Roles: map[string][]string{}, Accepted: p.loaded.AcceptedDoubts}
	for _, k := range p.constants {
		if k.Given {
			l.Constants[k.Name] = k.Value.String()
		}
	}
	for _, r := range p.roles {
		if r.Given {
			l.Roles[r.Name] = r.Nodes
		}
	}
	ld := newLoading(l)
	ld.Legacy = meaning
	ld.loader.Syntax = func(string, string) *syntax.File { return files[len(ld.sources)-1] }
	ld.reloaded = slices.Clone(p.sources)
	for i := range ld.reloaded {
		ld.reloaded[i].Text = files[i].Text
	}
	ld.rereadAll()
	q, found := ld.finish()
	if q == nil {
		return nil, found
	}
	q.given, q.removal = p.given, p.removal
	if p.removal != nil {
		q.loaded.Without = &p.removal.guard
		found = q.withoutCaused(found)
	}
	q, err := q.Select(p.selected...)
	if err != nil {
		return nil, append(found, Diagnostic{Severity: Error, Code: "invariant", Message: err.Error()})
	}
	return q, found
}

func (ld *loading) rereadAll() {
	for len(ld.sources) < len(ld.reloaded) {
		ld.rereadNext()
	}
}

// rereadNext reads the next source of a reloaded program. Its includes are expanded in place again,
// because certificates and the names of inputs depend on the order of the clauses.
func (ld *loading) rereadNext() { ld.read(newSource(ld.reloaded[len(ld.sources)], directory{})) }
