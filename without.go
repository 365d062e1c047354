package molly

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"molly/dedalus"
	"molly/internal/decide/mutate"
)

func removesGuard(definition string) bool {
	return strings.HasPrefix(definition, dedalus.WithoutPrefix)
}

// loadWithout loads a program, and then removes the guard that definition i names.
func (s Sources) loadWithout(ctx context.Context, i int, files []string) (*Program, error) {
	all := s.Define
	s.Define = slices.Concat(all[:i], all[i+1:])
	if slices.ContainsFunc(s.Define, removesGuard) {
		return nil, &DefinitionError{all[i], "only one guard can be removed at a time"}
	}
	written, err := s.Load(ctx, files...)
	if err != nil {
		return nil, err
	}
	p := &Program{Files: files, Include: s.Include, Define: all, written: written}
	p.Program, p.Warnings, err = mutate.Without(ctx, written.Program, strings.TrimPrefix(all[i], dedalus.WithoutPrefix))
	if err != nil {
		return nil, cmp.Or[error](context.Cause(ctx), &DefinitionError{all[i], err.Error()})
	}
	return p, nil
}

// AsWritten returns the program with the guard that [Sources.Define] has removed, or p if it lacks none.
func (p *Program) AsWritten() *Program {
	if p.written == nil {
		return p
	}
	written, _ := p.written.Select(p.Selected()...) // the properties are the same
	return written
}
