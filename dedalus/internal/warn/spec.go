// Package warn finds likely mistakes in a lowered program, without running it. Its functions run while the program
// is loaded. The methods of [Spec] run afterwards, because they need its directive or a failure model.
package warn

import (
	"unicode/utf8"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/report"
	"molly/dedalus/internal/unit"
	"molly/failure"
)

// Spec is a loaded program.
type Spec struct {
	Loaded     *datalog.Program // the warnings describe this one
	Program    *datalog.Program // Loaded with the rules and inputs of a setting
	Unselected *datalog.Program // Loaded before the first selection of properties, or nil
	Directive  Directive

	Constants     []datalog.Value
	Roles         []Role
	ReplacedNodes []string        // were nodes until their role was resized
	OffNodes      map[string]bool // the relations that hold history at a location that is not a node
	Times         []unit.Timed
	Overwrites    []unit.Overwrite

	Warnings  []report.Finding // from loading, including ignored ones
	Unignored func([]report.Finding) []report.Finding
	Line      func(datalog.Position) string
}

// Directive has the settings of a program. A pointer is nil if its key is absent.
type Directive struct {
	Setting
	Pos                                  datalog.Position
	EFF, Crashes, Restarts, Pauses, Skew *int
}

// Setting is a failure model and its nodes.
type Setting struct {
	Spec  failure.Spec
	Nodes []string
}

// Role is a named set of nodes.
type Role struct {
	Name  string
	Nodes []string
}

// warning returns a warning that highlights name at a position.
func (p *Spec) warning(at datalog.Position, name, code, message, hint string) report.Finding {
	return report.Finding{
		Level: report.WarningLevel, Pos: at, Code: code, Message: message, Hint: hint,
		Line: p.Line(at), Width: utf8.RuneCountInString(name),
	}
}

func (p *Spec) note(at datalog.Position, text string) report.Note {
	return report.Note{Pos: at, Text: text, Line: p.Line(at)}
}

func (p *Spec) insertAbove(at datalog.Position, clause string) []report.Fix {
	return report.InsertAbove(at, p.Line(at), clause)
}
