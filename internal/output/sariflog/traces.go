package sariflog

import (
	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/explore/replay"
	"molly/node"
	"molly/node/trace"
)

// OfReplay returns the finding for a replay, with the steps that lead to its violation, if any.
func OfReplay(d dedalus.Diagnostic, r *replay.Result) Finding {
	if r.Violation == nil {
		return Finding{Diagnostic: d}
	}
	return OfTrace(d, r.Trace, r.At, r.Violation)
}

// OfTrace returns the finding for a violation at event n. Each step points to its line in the trace
// file.
func OfTrace(d dedalus.Diagnostic, t *trace.Trace, n int, v *node.Violation) Finding {
	f := Finding{Diagnostic: d, Flow: "The execution: " + v.Text}
	for _, x := range t.Records[:n+1] {
		f.Steps = append(f.Steps, ofRecord(d.Pos.File, x))
	}
	f.Steps = append(f.Steps, Step{Kind: ViolationStep, Time: n, Pos: d.Pos, Text: v.Text, Decides: true})
	return f
}

// ofRecord converts an event of a trace to a step.
func ofRecord(file string, x trace.Record) Step {
	s := Step{Kind: MessageStep, Time: x.N, Text: x.String()}
	if file != "" {
		s.Pos = datalog.Position{File: file, Line: replay.LineOf(x.N), Column: 1}
	}
	switch x.Do {
	case node.Start, node.Command, node.Deliver, node.Fire:
	default:
		s.Kind, s.Decides = FaultStep, true
	}
	return s
}
