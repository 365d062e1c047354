// Package edition matches stored files with the first edition of the bundled specs that have gained
// invariants since release 0.10.0. Their protocols behave the same, so a stored result for the first
// edition is still true of the invariants that it has.
package edition

import (
	"cmp"
	"context"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus"
	"molly/dedalus/syntax"
	"molly/internal/spec/frozen"
)

// Current is the number of the edition in package protocols.
const Current = 2

// firstText returns the first edition of a source, or "" unless it has exactly the clauses of the second.
func firstText(s dedalus.Source) string {
	name := strings.TrimSuffix(filepath.Base(s.Name), ".ded") + ".ded"
	for _, r := range frozen.Revisions {
		if path.Base(r.Path) == name && s.Identity() == r.Identity {
			return r.First()
		}
	}
	return ""
}

// Named reports whether a program was loaded by the bundled name of a revised spec.
func Named(p *dedalus.Program) bool {
	return slices.ContainsFunc(p.Sources(), func(s dedalus.Source) bool {
		return s.Library && s.Named && firstText(s) != ""
	})
}

// First returns a program with the first edition of its revised specs. It returns nil if there are
// none, if the program needs the current edition, or if the context ends.
func First(ctx context.Context, p *dedalus.Program) *dedalus.Program {
	revised := func(s dedalus.Source) bool { return firstText(s) != "" }
	if !slices.ContainsFunc(p.Sources(), revised) {
		return nil
	}
	var files []*syntax.File
	for _, s := range p.Sources() {
		files = append(files, syntax.Parse(s.Name, cmp.Or(firstText(s), s.Text)))
	}
	old, _ := p.Reload(ctx, files)
	return old
}

// Matching returns the edition of p for which a file has stored an identity, or else p.
func Matching(ctx context.Context, p *dedalus.Program, identify func(*dedalus.Program) string, stored string) *dedalus.Program {
	if identify(p) == stored {
		return p
	}
	if old := First(ctx, p); old != nil && identify(old) == stored {
		return old
	}
	return p
}

// Warning names the invariants of p that a kind of file for its first edition does not cover.
func Warning(file string, p, old *dedalus.Program) string {
	known := map[string]bool{}
	for _, q := range old.Datalog().Invariants() {
		known[q.Name] = true
	}
	var added []string
	for _, q := range p.Datalog().Invariants() {
		if !known[q.Name] {
			added = append(added, strconv.Quote(q.Name))
		}
	}
	text := "warning: the " + file + " covers only the earlier properties of the bundled spec (release 0.10.0)"
	if added != nil {
		text += ",\nnot " + strings.Join(added, ", ")
	}
	return text
}
