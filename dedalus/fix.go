package dedalus

import (
	"cmp"
	"slices"
	"strings"

	"molly/datalog"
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

// fix attaches a fix to the last diagnostic.
func (r *reporter) fix(title string, edits ...Edit) {
	slices.SortFunc(edits, func(a, b Edit) int {
		return cmp.Or(cmp.Compare(a.Pos.File, b.Pos.File), cmp.Compare(a.Pos.Line, b.Pos.Line), cmp.Compare(a.Pos.Column, b.Pos.Column))
	})
	d := &r.list[len(r.list)-1]
	d.Fixes = append(d.Fixes, Fix{title, slices.Compact(edits)}) // heads and branches have copies of a premise
}

func (s span) replace(text string) Edit { return Edit{s.pos, s.width, text} }

func (s span) insertAfter(text string) Edit {
	at := s.pos
	at.Column += s.width
	return Edit{at, 0, text}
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

// fixWith attaches the fix "write `text`" to the last diagnostic, unless text is empty.
func (r *reporter) fixWith(text string, edits ...Edit) {
	if text != "" {
		r.fix("write `"+text+"`", edits...)
	}
}
