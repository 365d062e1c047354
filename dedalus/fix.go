package dedalus

import (
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/syntax"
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
	before := strings.TrimSpace(syntax.Prefix(p.Line(at), at.Column-1))
	if before != "" && before != "may" && before != "fault" {
		return nil
	}
	at.Column = 1
	return []Fix{{"write `" + clause + "`", []Edit{{at, 0, clause + "\n"}}}}
}
