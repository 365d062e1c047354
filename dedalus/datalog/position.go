package datalog

import "fmt"

// Position is a location in a source file. Line and Column start at 1, and Column counts
// characters, not bytes. The zero Position is unknown.
type Position struct {
	File   string
	Line   int
	Column int
}

// IsValid reports whether p has a line number.
func (p Position) IsValid() bool { return p.Line > 0 }

// String returns "file:line:column".
func (p Position) String() string {
	if !p.IsValid() {
		return p.File
	}
	return fmt.Sprintf("%s:%d:%d", p.File, p.Line, p.Column)
}

// Short returns "file:line".
func (p Position) Short() string {
	if !p.IsValid() {
		return p.File
	}
	return fmt.Sprintf("%s:%d", p.File, p.Line)
}
