package dedalus

import (
	"fmt"
	"slices"
	"unicode/utf8"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/report"
)

// Severity distinguishes errors, warnings, suggestions and notes.
type Severity int

// The severities. A program with an error does not run.
const (
	Error Severity = iota
	Warning
	Suggestion // only in [Program.Suggestions]
	Info       // reports a decision that Molly made; never becomes an error
)

func (s Severity) String() string {
	switch s {
	case Warning:
		return "warning"
	case Suggestion:
		return "suggestion"
	case Info:
		return "note"
	}
	return "error"
}

// MarshalText returns the severity's name.
func (s Severity) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// Note is a related source position of a diagnostic.
type Note struct {
	Pos  datalog.Position
	Text string
	Line string // the source line at Pos
}

// Diagnostic is an error, warning or suggestion about a program.
//
// Invariant: Width ≥ 1. Line is the source line at Pos without its terminator, or empty if Pos has
// no line.
type Diagnostic struct {
	Severity Severity
	Pos      datalog.Position
	Code     string // the kind of diagnostic, such as "unbound"
	Message  string
	Line     string
	Width    int // number of characters to highlight from Pos
	Notes    []Note
	Hint     string
	Fixes    []Fix // the first is what Hint proposes
	// Harmless means that this warning cannot hide a violation, although others with its code can.
	Harmless bool
}

// Class returns the effect of the diagnostic on a pass. The codes that [Codes] does not list are about a
// command's flags or output, not about the program.
func (d Diagnostic) Class() Class {
	code, known := CodeNamed(d.Code)
	if !known || d.Harmless || d.Severity > Warning {
		return Harmless
	}
	return code.Class
}

// Warned returns a warning without a source position.
func Warned(code, format string, args ...any) Diagnostic {
	return Diagnostic{Severity: Warning, Code: code, Width: 1, Message: fmt.Sprintf(format, args...)}
}

// Diagnostics is a list of diagnostics in source order.
type Diagnostics []Diagnostic

// HasErrors reports whether any diagnostic is an error.
func (ds Diagnostics) HasErrors() bool {
	return slices.ContainsFunc(ds, func(d Diagnostic) bool { return d.Severity == Error })
}

// Errors returns the errors.
func (ds Diagnostics) Errors() Diagnostics { return ds.of(Error) }

// Warnings returns the warnings.
func (ds Diagnostics) Warnings() Diagnostics { return ds.of(Warning) }

// WarningsAsErrors returns a copy in which every diagnostic except notes is an error.
func (ds Diagnostics) WarningsAsErrors() Diagnostics {
	list := slices.Clone(ds)
	for i := range list {
		if list[i].Severity != Info {
			list[i].Severity = Error
		}
	}
	return list
}

// filter returns the diagnostics that keep accepts, or nil.
func (ds Diagnostics) filter(keep func(Diagnostic) bool) (list Diagnostics) {
	for _, d := range ds {
		if keep(d) {
			list = append(list, d)
		}
	}
	return list
}

func (ds Diagnostics) of(s Severity) Diagnostics {
	return ds.filter(func(d Diagnostic) bool { return d.Severity == s })
}

// warning returns a warning that highlights name at a position.
func (p *Program) warning(at datalog.Position, name, code, message, hint string) Diagnostic {
	return Diagnostic{
		Severity: Warning, Pos: at, Code: code, Message: message, Hint: hint,
		Line: p.Line(at), Width: utf8.RuneCountInString(name),
	}
}

// diagnosticsOf converts the findings of the passes to the exported types.
func diagnosticsOf(findings []report.Finding) (list Diagnostics) {
	for _, f := range findings {
		list = append(list, diagnosticOf(f))
	}
	return list
}

func diagnosticOf(f report.Finding) Diagnostic {
	d := Diagnostic{Severity: Severity(f.Level), Pos: f.Pos, Code: f.Code, Message: f.Message, Line: f.Line, Width: f.Width, Hint: f.Hint}
	d.Harmless = f.Harmless
	for _, n := range f.Notes {
		d.Notes = append(d.Notes, Note(n))
	}
	d.Fixes = fixesOf(f.Fixes)
	return d
}
