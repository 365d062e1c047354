// Package mutate edits the source text of a program and evaluates the result. Packages coverage and
// repair share it with the removal of a guard (guard.go).
//
// Edits apply to the user's clauses, and the loader checks and desugars every edited program. No
// edit can therefore reach a generated rule, and new language forms need no support here.
package mutate

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/dedalus/syntax"
)

// Span is a range of bytes in the source with index File.
type Span struct{ File, Start, End int }

// Contains reports whether another span lies within s.
func (s Span) Contains(t Span) bool { return s.File == t.File && s.Start <= t.Start && t.End <= s.End }

// Edit replaces a span with a text.
type Edit struct {
	Span
	Text string
}

// Source is a program with the structure of its text. It is safe for concurrent use.
type Source struct {
	Program      *dedalus.Program
	Files        []*syntax.File
	Rules        []*Rule
	Declarations []*Declaration
	Parts        []Span // the part declarations
}

// Parse finds the rules and declarations of a program.
func Parse(p *dedalus.Program) *Source {
	s := &Source{Program: p}
	for i, source := range p.Sources() {
		f := syntax.Parse(source.Name, source.Text)
		s.Files = append(s.Files, f)
		for _, c := range f.Clauses {
			whole := Span{i, c.Tokens[0].Pos.Offset, c.End.Pos.Offset + 1}
			switch t := c.Tree(); {
			case t.Body != nil && p.Datalog().IsObject(t.Head.Name.Value): // it is part of a property
			case t.Body != nil:
				s.Rules = append(s.Rules, s.newRules(whole, c)...)
			case t.Declare != nil, t.Stable != nil, t.Queue != nil:
				s.Declarations = append(s.Declarations, newDeclaration(whole, c))
			case t.Part != nil:
				s.Parts = append(s.Parts, whole)
			}
		}
	}
	return s
}

// IsRole reports whether an atom tests a role.
func (s *Source) IsRole(a Atom) bool {
	return slices.ContainsFunc(s.Program.Roles(), func(r dedalus.Role) bool { return r.Name == a.Name })
}

// Text returns the text of a span.
func (s *Source) Text(at Span) string { return s.Files[at.File].Text[at.Start:at.End] }

// OneLine returns the text of a span without its comments and line breaks.
func (s *Source) OneLine(at Span) string {
	var text strings.Builder
	end := 0
	for _, t := range syntax.Parse("", s.Text(at)+";").Clauses[0].Tokens {
		if t.Pos.Offset > end {
			text.WriteByte(' ')
		}
		text.WriteString(t.Value)
		end = t.Pos.Offset + len(t.Value)
	}
	return text.String()
}

// Position returns the position at which a span starts.
func (s *Source) Position(at Span) datalog.Position {
	p := s.Files[at.File].Position(at.Start)
	return datalog.Position{File: p.Filename, Line: p.Line, Column: p.Column}
}

// Edited returns the text of a file after edits that do not overlap.
func (s *Source) Edited(file int, edits []Edit) string {
	edits = slices.Clone(edits)
	slices.SortStableFunc(edits, func(a, b Edit) int { return cmp.Compare(a.Start, b.Start) })
	var b strings.Builder
	text, done := s.Files[file].Text, 0
	for _, e := range edits {
		if e.File == file {
			b.WriteString(text[done:e.Start] + e.Text)
			done = e.End
		}
	}
	return b.String() + text[done:]
}

// Apply loads the edited program. The program is nil if the edits cause an error.
func (s *Source) Apply(ctx context.Context, edits ...Edit) (*dedalus.Program, dedalus.Diagnostics) {
	return s.Program.Reload(ctx, s.editedFiles(edits))
}

func (s *Source) editedFiles(edits []Edit) []*syntax.File {
	files := slices.Clone(s.Files)
	for i, f := range files {
		if text := s.Edited(i, edits); text != f.Text {
			files[i] = f.Reparse(text)
		}
	}
	return files
}

// DeleteItem deletes an element of a list of two or more, with its comma.
func DeleteItem(list []Span, i int) Edit {
	at := list[i]
	if i+1 < len(list) {
		at.End = list[i+1].Start
	} else {
		at.Start = list[i-1].End
	}
	return Edit{Span: at}
}
