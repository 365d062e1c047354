// Package sarif writes the Static Analysis Results Interchange Format (SARIF 2.1.0) for code hosts
// and editors: diagnostics, their fixes, and counterexamples with their execution steps.
//
// It implements only the subset that Molly needs. The specification is at
// https://docs.oasis-open.org/sarif/sarif/v2.1.0/.
//
// This package is low-level; docs/library.md lists the packages that most users need.
package sarif

import (
	"io"

	"molly/dedalus"
	"molly/explore/replay"
	"molly/internal/front/render/sariflog"
	"molly/node"
	"molly/node/trace"
)

// The objects of a log, and the inputs of [New].
type (
	Log          = sariflog.Log
	Run          = sariflog.Run
	Base         = sariflog.Base
	ToolInfo     = sariflog.ToolInfo
	Driver       = sariflog.Driver
	Rule         = sariflog.Rule
	Default      = sariflog.Default
	Invocation   = sariflog.Invocation
	Notification = sariflog.Notification
	Message      = sariflog.Message
	Result       = sariflog.Result
	Location     = sariflog.Location
	Physical     = sariflog.Physical
	Artifact     = sariflog.Artifact
	Region       = sariflog.Region
	Content      = sariflog.Content
	CodeFlow     = sariflog.CodeFlow
	ThreadFlow   = sariflog.ThreadFlow
	FlowLocation = sariflog.FlowLocation
	Fix          = sariflog.Fix
	Change       = sariflog.Change
	Replacement  = sariflog.Replacement
	Finding      = sariflog.Finding
	Tool         = sariflog.Tool
	Ending       = sariflog.Ending
	Step         = sariflog.Step
)

// The kinds of steps.
const (
	FaultStep     = sariflog.FaultStep
	MessageStep   = sariflog.MessageStep
	ViolationStep = sariflog.ViolationStep
)

// New returns the log of one invocation, with results in the order of the findings. It lists at
// most 1,000 steps of each.
func New(t Tool, list []Finding, end Ending) Log { return sariflog.New(t, list, end) }

// Write writes a log as indented JSON.
func Write(w io.Writer, l Log) error { return sariflog.Write(w, l) }

// Findings converts diagnostics to findings without steps.
func Findings(list dedalus.Diagnostics) []Finding { return sariflog.Findings(list) }

// OfReplay returns a finding for a replayed trace, with the steps that lead to its violation.
func OfReplay(d dedalus.Diagnostic, r *replay.Result) Finding { return sariflog.OfReplay(d, r) }

// OfTrace returns a finding for a violation after event n, with the steps that lead to it.
func OfTrace(d dedalus.Diagnostic, t *trace.Trace, n int, v *node.Violation) Finding {
	return sariflog.OfTrace(d, t, n, v)
}
