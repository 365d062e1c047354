package dedalus

import (
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
	"molly/dedalus/internal/warn"

	"molly/dedalus/datalog"
)

// Fix is a source change that resolves a diagnostic. Its edits must be applied together.
type Fix struct {
	Title string // in the imperative, such as "write `==`"
	Edits []Edit // in source order; they do not overlap
}

// Edit replaces characters of one line with a text, which may span lines. A width of 0 inserts.
type Edit struct {
	Pos   datalog.Position
	Width int // in characters
	Text  string
}

// InsertAbove returns a fix that inserts a clause on a new line above the clause whose name is at
// the given position. It returns nil if that clause does not start its line.
func (p *Program) InsertAbove(at datalog.Position, clause string) []Fix {
	return fixesOf(report.InsertAbove(at, p.Line(at), clause))
}

// Persistence returns the text of the rule that persists a relation.
func Persistence(relation string, columns int) string { return ast.Persistence(relation, columns) }

// VersionParts returns the clauses that change if the header of the part declaration at a position gets a
// column with its send time, and the edits that make this change. Both are empty if the relations are
// also used in a way that it cannot rewrite.
func (p *Program) VersionParts(at datalog.Position) ([]string, Fix) {
	var files []*report.File
	for _, s := range p.sources {
		files = append(files, p.byName[s.Name])
	}
	clauses, fix := warn.VersionParts(p.loaded, files, at)
	return clauses, fixesOf([]report.Fix{fix})[0]
}

func fixesOf(found []report.Fix) (list []Fix) {
	for _, f := range found {
		fix := Fix{Title: f.Title}
		for _, e := range f.Edits {
			fix.Edits = append(fix.Edits, Edit(e))
		}
		list = append(list, fix)
	}
	return list
}
