package dedalus

import (
	"context"

	"molly/dedalus/internal/unit"
	"molly/dedalus/syntax"
)

// Reload checks the program again with other contents for its sources, in the order of
// [Program.Sources]. It reads no files and ignores include clauses. Overridden constants and
// roles, and selected properties are kept. The program is nil if there is an error.
func (p *Program) Reload(ctx context.Context, files []*syntax.File) (*Program, Diagnostics) {
	return p.reload(ctx, files, p.meaning.Legacy)
}

// LegacyDefaults returns the program as release 0.4.0 interprets it, in which a write can take a
// max column below its default. It returns nil if the rules are the same or the context ends.
func (p *Program) LegacyDefaults(ctx context.Context) *Program {
	if !p.meaning.Floors {
		return nil
	}
	old, _ := p.reload(ctx, p.parsed(), unit.Legacy{LegacyDefaults: true, LegacyQueues: p.meaning.LegacyQueues})
	return old
}

// LegacyQueues returns the program as release 0.5.0 interprets it, in which a queue is a set of tuples
// without senders, link order or fairness. It returns nil if there is no queue or the context ends.
func (p *Program) LegacyQueues(ctx context.Context) *Program {
	if p.loaded.Queues == nil {
		return nil
	}
	old, _ := p.reload(ctx, p.parsed(), unit.Legacy{LegacyDefaults: p.meaning.LegacyDefaults, LegacyQueues: true})
	return old
}

func (p *Program) parsed() (files []*syntax.File) {
	for _, s := range p.sources {
		files = append(files, syntax.Parse(s.Name, s.Text))
	}
	return files
}

func (p *Program) reload(ctx context.Context, files []*syntax.File, meaning unit.Legacy) (*Program, Diagnostics) {
	var current *syntax.File
	l := Loader{Context: ctx, Constants: map[string]string{}, Roles: map[string][]string{}}
	l.Syntax = func(string, string) *syntax.File { return current }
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
	ld.reloading, ld.Legacy = true, meaning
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
