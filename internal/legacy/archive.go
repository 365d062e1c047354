package legacy

import (
	"cmp"
	"context"
	_ "embed"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus"
	"molly/dedalus/syntax"
)

// CurrentEdition is the number by which a trace names today's text of a revised spec.
const CurrentEdition = 2

// revision describes a bundled spec that has gained invariants since release 0.10.0. Its protocol behaves
// the same, so a stored result is still true of the invariants that the archived text has.
type revision struct {
	name string // without its directory
	// successor is the identity of the later text. Only that text is known to behave like the archived
	// one, so this value must not follow an edit of the spec.
	successor string
	text      string   // the archived one
	gained    []string // the invariants that it lacks
}

var (
	//go:embed archive/multi-paxos.txt
	multiPaxos string
	//go:embed archive/raft.txt
	raft string
	//go:embed archive/vr.txt
	vr string
)

var revisions = []revision{
	{
		"multi-paxos", "536860c86532db49486f4655731295d779689cbe236414f24988937fe78c8ab1", multiPaxos,
		[]string{"validity"},
	},
	{
		"raft", "0d19b426d1a76ae86729f8637b03ab1f466597c39da91fd3ced387491ee33999", raft,
		[]string{"equal entries", "validity", "commit within the log", "a commit has a majority"},
	},
	{
		"vr", "97c24cd9d183a5dc62cf2a38316b1a63cc8dca6397725d336f56ac2135505544", vr,
		[]string{"committed logs agree", "commit within the log", "a commit stays on a majority", "validity"},
	},
}

// archivedText returns the earlier text of a source, or "" unless it has exactly the clauses of a revised spec.
func archivedText(s dedalus.Source) string {
	name := strings.TrimSuffix(filepath.Base(s.Name), ".ded")
	for _, r := range revisions {
		if r.name == name && s.Identity() == r.successor {
			return r.text
		}
	}
	return ""
}

// NamesRevised reports whether a program was loaded by the bundled name of a revised spec.
func NamesRevised(p *dedalus.Program) bool {
	return slices.ContainsFunc(p.Sources(), func(s dedalus.Source) bool {
		return s.Library && s.Named && archivedText(s) != ""
	})
}

// Archived returns a program with the earlier texts of its revised specs. It returns nil if there are
// none, if the program needs today's texts, or if the context ends.
func Archived(ctx context.Context, p *dedalus.Program) *dedalus.Program {
	revised := func(s dedalus.Source) bool { return archivedText(s) != "" }
	if !slices.ContainsFunc(p.Sources(), revised) {
		return nil
	}
	var files []*syntax.File
	for _, s := range p.Sources() {
		files = append(files, syntax.Parse(s.Name, cmp.Or(archivedText(s), s.Text)))
	}
	old, _ := p.Reload(ctx, files)
	return old
}

// Matching returns the archived version of p if a file has stored its identity, or else p.
func Matching(ctx context.Context, p *dedalus.Program, identify func(*dedalus.Program) string, stored string) *dedalus.Program {
	if identify(p) == stored {
		return p
	}
	if old := Archived(ctx, p); old != nil && identify(old) == stored {
		return old
	}
	return p
}

// Substitute is a [dedalus.Loader.Substitute] that loads the archived texts of the bundled specs.
func Substitute(s dedalus.Source) string {
	if !s.Library {
		return ""
	}
	return archivedText(s)
}

// IsArchived reports whether an archived text has replaced a bundled source. A user's copy of that text does
// not count, because it is what the user asks about.
func IsArchived(p *dedalus.Program) bool {
	return slices.ContainsFunc(p.Sources(), func(s dedalus.Source) bool {
		return s.Library && slices.ContainsFunc(revisions, func(r revision) bool { return r.text == s.Text })
	})
}

func lackedInvariants(p *dedalus.Program) (quoted []string) {
	for _, r := range revisions {
		if slices.ContainsFunc(p.Sources(), func(s dedalus.Source) bool { return s.Text == r.text }) {
			for _, name := range r.gained {
				quoted = append(quoted, strconv.Quote(name))
			}
		}
	}
	return quoted
}

// ArchiveWarning names the invariants that a kind of file for an archived program does not cover.
func ArchiveWarning(file string, old *dedalus.Program) string {
	return "the " + file + " covers only the earlier properties of the bundled spec (release 0.10.0),\nnot " +
		strings.Join(lackedInvariants(old), ", ")
}
