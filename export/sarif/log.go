// Package sarif writes the Static Analysis Results Interchange Format (SARIF 2.1.0) for code hosts
// and editors: diagnostics, their fixes, and counterexamples with their execution steps.
//
// It implements only the subset that Molly needs. The specification is at
// https://docs.oasis-open.org/sarif/sarif/v2.1.0/.
package sarif

import (
	"io"

	"molly/dedalus"
	"molly/internal/output/sariflog"
)

// The result and the inputs of [New].
type (
	Log     = sariflog.Log
	Finding = sariflog.Finding
	Tool    = sariflog.Tool
	Ending  = sariflog.Ending
)

// New returns the log of one invocation, with results in the order of the findings. It lists at
// most 1,000 steps of each.
func New(t Tool, list []Finding, end Ending) Log { return sariflog.New(t, list, end) }

// Write writes a log as indented JSON.
func Write(w io.Writer, l Log) error { return sariflog.Write(w, l) }

// Findings converts diagnostics to findings without steps.
func Findings(list dedalus.Diagnostics) []Finding { return sariflog.Findings(list) }
