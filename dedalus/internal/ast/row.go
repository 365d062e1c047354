package ast

import (
	"molly/dedalus/datalog"
	"molly/dedalus/syntax"
)

// Row is the compact form of a fact that has only literals and a single time.
type Row struct {
	*RowHead
	Values     []datalog.Value
	name, time place
}

// RowHead is the part of a row that many rows share.
type RowHead struct {
	File, Name      string
	Time, TimeWidth int
}

// place is a position without its file, whose size is limited.
type place struct{ line, column int32 }

// NewRow returns a row with the positions of its name and its time.
func NewRow(head *RowHead, values []datalog.Value, name, time *syntax.Token) *Row {
	at := func(t *syntax.Token) place { return place{int32(t.Pos.Line), int32(t.Pos.Column)} }
	return &Row{head, values, at(name), at(time)}
}

// Span returns the position of the name.
func (r *Row) Span() Span { return r.span(r.name, len(r.Name)) }

// TimeAt returns the position of the time.
func (r *Row) TimeAt() Span { return r.span(r.time, r.TimeWidth) }

func (r *Row) span(at place, width int) Span {
	return Span{datalog.Position{File: r.File, Line: int(at.line), Column: int(at.column)}, width}
}
