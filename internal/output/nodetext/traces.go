// Package nodetext presents replay results and violations as tables and diagnostics. Unlike
// internal/output/text, it does not import the verifier. Hints use program as the name of the binary.
package nodetext

import (
	"fmt"
	"io"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/explore/replay"
	"molly/internal/base/shell"
	"molly/internal/output/ansi"
	"molly/node"
)

// Violated returns the diagnostic for a violation at event n. file is the saved trace, or "".
func Violated(program, file string, n int, v *node.Violation) dedalus.Diagnostic {
	d := dedalus.Diagnostic{Severity: dedalus.Error, Code: string(replay.Violated), Width: 1, Message: fmt.Sprintf("%s: %s", v.Fingerprint, v.Text)}
	if file != "" {
		d.Pos = datalog.Position{File: file, Line: replay.LineOf(n), Column: 1}
		d.Hint = program + " trace " + shell.Quote(file)
	}
	return d
}

// Replayed returns the diagnostic for a trace that failed or is undecided. ok is false if the trace
// passed, was accepted or was not reached.
func Replayed(program string, r *replay.Result) (d dedalus.Diagnostic, ok bool) {
	if r.Status == replay.OK || r.Status == replay.NotReached || r.Accepted {
		return d, false
	}
	return dedalus.Diagnostic{
		Severity: dedalus.Error, Code: string(r.Status), Width: 1, Pos: datalog.Position{File: r.Name, Line: r.Line(), Column: 1},
		Message: r.Problem(), Hint: ReplayCommand(program, r),
	}, true
}

// ReplayCommand returns the command line that replays a trace.
func ReplayCommand(program string, r *replay.Result) string {
	return program + " replay " + shell.Quote(r.Name)
}

// Colour returns the colour of a status.
func Colour(s replay.Status) string {
	switch {
	case s == replay.OK:
		return ansi.Good
	case s == replay.Undecided, s == replay.NotReached:
		return ansi.Doubt
	}
	return ansi.Bad
}

// Traces returns a table for replay results.
func Traces(w io.Writer, colour bool, files []replay.File) *replay.Table {
	t := replay.NewTable(w, files)
	if colour {
		t.Paint = func(s replay.Status, text string) string { return ansi.Paint(Colour(s), text) }
	}
	return t
}
