package ast

import "molly/dedalus/datalog"

// Edit replaces characters of one line with a text.
type Edit struct {
	Pos   datalog.Position
	Width int
	Text  string
}

// Replace returns the edit that replaces the span.
func (s Span) Replace(text string) Edit { return Edit{s.Pos, s.Width, text} }

// InsertAfter returns the edit that inserts text after the span.
func (s Span) InsertAfter(text string) Edit {
	at := s.Pos
	at.Column += s.Width
	return Edit{at, 0, text}
}
