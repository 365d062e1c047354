package text

import (
	"fmt"
	"io"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/base/numeral"
)

// Sound prints that a program has no errors, and its size.
func Sound(w io.Writer, style Style, p *datalog.Program, warnings int) error {
	_, err := fmt.Fprintf(w, "%s: %s, %s, %s, %s\n", style.Paint(Good, "ok"),
		numeral.Count(len(p.Relations), "relation"), numeral.Count(len(p.Rules), "rule"),
		numeral.Count(len(p.Facts), "fact"), numeral.Count(warnings, "warning"))
	return err
}

// Linted prints the numbers of errors and warnings.
func Linted(w io.Writer, found dedalus.Diagnostics) error {
	_, err := fmt.Fprintf(w, "%s, %s\n", numeral.Count(len(found.Errors()), "error"), numeral.Count(len(found.Warnings()), "warning"))
	return err
}
