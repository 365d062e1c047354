// Package report collects the errors and warnings of the passes.
package report

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"unicode/utf8"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
)

// Reporter collects diagnostics and holds the sources that they quote.
type Reporter struct {
	Files     []*File // in load order
	FileNamed map[string]*File
	List      []Finding

	Ctx   context.Context // nil if loading cannot be canceled
	steps int
	Ended bool // the context has ended, so further work is wasted
}

// Canceled reports whether the context has ended. Long loops call it at each step.
func (r *Reporter) Canceled() bool {
	r.steps++
	if r.steps&63 == 0 && r.Ctx != nil && r.Ctx.Err() != nil {
		r.Ended = true
	}
	return r.Ended
}

// Finding is an error or a warning. Package dedalus exports it as a Diagnostic, which has the same fields.
type Finding struct {
	Level                     int // ErrorLevel or WarningLevel
	Pos                       datalog.Position
	Width                     int
	Code, Message, Line, Hint string
	Notes                     []Note
	Fixes                     []Fix
	Harmless                  bool
}

// The levels have the values of the exported severities.
const (
	ErrorLevel = iota
	WarningLevel
)

// Note is a related source position of a finding.
type Note struct {
	Pos  datalog.Position
	Text string
	Line string
}

// Fix is a source change that resolves a finding.
type Fix struct {
	Title string
	Edits []ast.Edit
}

// New returns a reporter without files.
func New() *Reporter { return &Reporter{FileNamed: map[string]*File{}} }

// Add registers a file. Findings are sorted by the order of these calls.
func (r *Reporter) Add(f *File) {
	f.order = len(r.Files)
	r.Files = append(r.Files, f)
	r.FileNamed[f.Name] = f
}

// Line returns the source line at a position, or "".
func (r *Reporter) Line(p datalog.Position) string {
	if f := r.FileNamed[p.File]; f != nil {
		return f.Line(p.Line)
	}
	return ""
}

// Note returns a note that quotes its line.
func (r *Reporter) Note(at ast.Span, text string) Note {
	return Note{Pos: at.Pos, Text: text, Line: r.Line(at.Pos)}
}

func (r *Reporter) report(level int, at ast.Span, code, message, hint string, notes []Note) {
	r.List = append(r.List, Finding{
		Level: level, Pos: at.Pos, Code: code, Message: message,
		Line: r.Line(at.Pos), Width: max(1, at.Width), Notes: notes, Hint: hint,
	})
}

// Fail reports an error.
func (r *Reporter) Fail(at ast.Span, code, message, hint string, notes ...Note) {
	r.report(ErrorLevel, at, code, message, hint, notes)
}

// Warn reports a warning.
func (r *Reporter) Warn(at ast.Span, code, message, hint string, notes ...Note) {
	r.report(WarningLevel, at, code, message, hint, notes)
}

// MarkHarmless records that the last warning cannot hide a violation, although others with its code can.
func (r *Reporter) MarkHarmless() { r.List[len(r.List)-1].Harmless = true }

// Failed reports whether there is an error.
func (r *Reporter) Failed() bool {
	return slices.ContainsFunc(r.List, func(f Finding) bool { return f.Level == ErrorLevel })
}

// Sorted returns the findings in source order, without duplicates.
func (r *Reporter) Sorted() []Finding {
	order := func(p datalog.Position) int {
		if f := r.FileNamed[p.File]; f != nil {
			return f.order
		}
		return -1
	}
	slices.SortStableFunc(r.List, func(a, b Finding) int {
		return cmp.Or(order(a.Pos)-order(b.Pos), a.Pos.Line-b.Pos.Line, a.Pos.Column-b.Pos.Column, a.Level-b.Level)
	})
	return slices.CompactFunc(r.List, func(a, b Finding) bool {
		return a.Pos == b.Pos && a.Code == b.Code && a.Message == b.Message
	})
}

// File is a source text with a line index.
type File struct {
	Name, Text string
	starts     []int // the byte offset of each line
	order      int   // its index in load order
}

// NewFile indexes a text.
func NewFile(name, text string) *File {
	f := &File{Name: name, Text: text, starts: make([]int, 1, 1+strings.Count(text, "\n"))}
	for i := range len(text) {
		if text[i] == '\n' {
			f.starts = append(f.starts, i+1)
		}
	}
	return f
}

// Line returns line n, counted from 1, without its terminator.
func (f *File) Line(n int) string {
	if n < 1 || n > len(f.starts) {
		return ""
	}
	if n == len(f.starts) {
		return f.Text[f.starts[n-1]:]
	}
	return f.Text[f.starts[n-1] : f.starts[n]-1]
}

// At returns the position of a byte offset.
func (f *File) At(offset int) datalog.Position {
	n := len(f.starts)
	for n > 1 && f.starts[n-1] > offset {
		n--
	}
	column := utf8.RuneCountInString(f.Text[f.starts[n-1]:offset]) + 1
	return datalog.Position{File: f.Name, Line: n, Column: column}
}
