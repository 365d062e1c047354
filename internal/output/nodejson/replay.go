package nodejson

import (
	"molly/explore/replay"
	"molly/explore/schedule"
	"molly/node"
	"molly/node/trace"
)

// Replay is the result of molly replay.
type Replay struct {
	Schema int             `json:"schema"`
	OK     bool            `json:"ok"`     // all traces are as expected
	Traces []ReplayedTrace `json:"traces"` // the traces, by name
}

// ReplayedTrace is the result of replaying one trace.
type ReplayedTrace struct {
	File       string            `json:"file"`                 // the file's name
	OK         bool              `json:"ok"`                   // it is as expected, or was accepted
	Status     replay.Status     `json:"status"`               // the result
	Text       string            `json:"text"`                 // a human-readable description of the result
	System     string            `json:"system,omitempty"`     // its target
	Events     int               `json:"events"`               // the number of recorded events
	Expect     trace.Expectation `json:"expect,omitempty"`     // the expectation in the header, if any
	Recorded   *TraceViolation   `json:"recorded,omitempty"`   // the recorded violation
	Violation  *TraceViolation   `json:"violation,omitempty"`  // the violation in this replay
	Difference *TraceDifference  `json:"difference,omitempty"` // the first step that differs, if any
	Followed   *Followed         `json:"followed,omitempty"`   // how steps were matched, if a step differs
	Accepted   bool              `json:"accepted,omitempty"`   // whether --accept rewrote the file
	Elapsed    float64           `json:"elapsed_s"`            // wall-clock time in seconds
}

// TraceViolation is a violation at an event of a trace.
type TraceViolation struct {
	Event       int    `json:"event"`       // the index of the event, from 0
	Fingerprint string `json:"fingerprint"` // identifies the bug across executions
	Text        string `json:"text"`        // a human-readable description
}

// TraceDifference is a step at which a replay differs from its trace.
type TraceDifference struct {
	Event    int    `json:"event"`              // the index of the event, from 0
	What     string `json:"what"`               // the part of the event that differs
	Recorded string `json:"recorded,omitempty"` // the recorded value
	Now      string `json:"now,omitempty"`      // the value in this replay
}

// Followed counts the steps of a replay by how they were matched to the trace.
type Followed struct {
	Exactly  int `json:"exactly"`  // before the first difference
	Outside  int `json:"outside"`  // external events after the first difference
	Identity int `json:"identity"` // matched by causal origin
	Bytes    int `json:"bytes"`    // matched by body
	Masked   int `json:"masked"`   // matched by body, ignoring masked fields
	Type     int `json:"type"`     // matched by type, sender and receiver
	Skipped  int `json:"skipped"`  // not matched
}

// NewReplay returns the document for the results of a replay.
func NewReplay(list []*replay.Result) Replay {
	j := Replay{Schema: Schema, OK: true, Traces: newTraces(list)}
	for _, t := range j.Traces {
		j.OK = j.OK && t.OK
	}
	return j
}

func newTraces(list []*replay.Result) []ReplayedTrace {
	out := []ReplayedTrace{}
	for _, r := range list {
		out = append(out, newReplayed(r))
	}
	return out
}

func newReplayed(r *replay.Result) ReplayedTrace {
	j := ReplayedTrace{File: r.Name, OK: r.Status == replay.OK || r.Accepted, Status: r.Status, Text: r.String(), Accepted: r.Accepted, Elapsed: Seconds(r.Elapsed)}
	if r.Trace == nil {
		return j
	}
	j.System, j.Events, j.Expect = r.Trace.System, len(r.Trace.Records), r.Trace.Expect
	if was := r.Trace.Violation(); was != nil {
		j.Recorded = newTraceViolation(was.N, was.Violation)
	}
	if r.Violation != nil {
		j.Violation = newTraceViolation(r.At, r.Violation)
	}
	if d := r.Difference; d != nil {
		j.Difference = &TraceDifference{d.N, d.What, d.Recorded, d.Now}
		like := r.Like
		j.Followed = &Followed{r.Exact, r.Outside, like[schedule.Identity], like[schedule.Bytes], like[schedule.Masked], like[schedule.Type], r.Skipped}
	}
	return j
}

func newTraceViolation(n int, v *node.Violation) *TraceViolation {
	return &TraceViolation{n, v.Fingerprint, v.Text}
}
