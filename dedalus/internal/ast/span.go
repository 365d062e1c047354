package ast

import (
	"github.com/alecthomas/participle/v2/lexer"

	"molly/dedalus/datalog"
	"molly/dedalus/syntax"
)

// Named is a name with its source position.
type Named struct {
	Span
	Name string
}

// Span is a range of characters on one line.
type Span struct {
	Pos   datalog.Position
	Width int
}

// To returns the span from s to the end of t, or s if t is on another line.
func (s Span) To(t Span) Span {
	if t.Pos.File == s.Pos.File && t.Pos.Line == s.Pos.Line && t.Pos.Column >= s.Pos.Column {
		s.Width = max(s.Width, t.Pos.Column+t.Width-s.Pos.Column)
	}
	return s
}

// Position converts a position of the lexer.
func Position(p lexer.Position) datalog.Position {
	return datalog.Position{File: p.Filename, Line: p.Line, Column: p.Column}
}

// SpanOf returns the span of a token.
func SpanOf(t syntax.Token) Span { return Span{Position(t.Pos), syntax.Width(t)} }
