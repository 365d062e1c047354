// Package replay replays saved traces as regression tests. It checks whether a violation still
// occurs, and whether a passing execution still behaves the same.
//
// A trace is replayed exactly, by event IDs, as far as possible. After a code change alters the
// messages, replay continues with similar items, as in package schedule.
package replay

import (
	"time"

	"molly/explore/schedule"
	"molly/node"
	"molly/node/trace"
)

// Extension is the file extension of traces.
const Extension = ".trace"

// File is a trace file to replay.
type File struct {
	Name  string
	Trace *trace.Trace
	Hash  string // of the file; "" if it is unreadable
	Err   error  // why it cannot be read; Trace is nil then
}

// Status is the outcome of replaying a trace.
type Status string

// The statuses. Undecided and NotReached are inconclusive.
const (
	OK         Status = "ok"
	Violated   Status = "violated"   // an unexpected violation occurs
	Gone       Status = "gone"       // an expected violation no longer occurs
	Differs    Status = "differs"    // the steps no longer apply
	Unreadable Status = "unreadable" // the file, or its target
	Undecided  Status = "undecided"  // the per-trace timeout expired, or see Result.Gap
	NotReached Status = "not reached"
)

// statuses returns all statuses.
func statuses() []Status {
	return []Status{OK, Violated, Gone, Differs, Unreadable, Undecided, NotReached}
}

// Failed reports whether the replay contradicted the trace's expectation.
func (s Status) Failed() bool { return s == Violated || s == Gone || s == Differs }

// Result is the outcome of replaying a file.
type Result struct {
	File
	Status Status
	Err    error // if the status is Unreadable

	Violation  *node.Violation   // in the current execution
	At         int               // the index of the step that caused it
	Difference *trace.Difference // nil if all steps are as recorded
	Exact      int               // the length of the prefix that replayed exactly
	Like       [4]int            // later steps matched approximately, by schedule.Level
	Outside    int               // later external events that were executed
	Skipped    int               // later steps that could not be executed
	Now        *trace.Trace      // the current execution, if it differs
	Retries    int               // variations of a diverged execution that were tried
	Accepted   bool              // the file was rewritten to expect the current behavior
	Limit      time.Duration     // the timeout, if the status is Undecided
	Elapsed    time.Duration
	Gap        string // if the status is Undecided: why the property was not evaluated
	Summary    string // for a trace of molly live, which has reproduction rates instead of a Trace

	renamed string // see renames.used
}

// Followed counts the steps that were executed, exactly or approximately.
func (r *Result) Followed() int {
	n := r.Exact + r.Outside
	for _, like := range r.Like {
		n += like
	}
	return n
}

// recorded returns the trace's recorded violation, or nil.
func (r *Result) recorded() *node.Violation {
	if rec := r.Trace.Violation(); rec != nil {
		return rec.Violation
	}
	return nil
}

// same reports whether the violation that happens now is the recorded one.
func (r *Result) same() bool {
	was := r.recorded()
	return was != nil && r.Violation != nil && was.Fingerprint == r.Violation.Fingerprint
}

// classify returns the status of a replay. A trace no longer tests anything if less than half of it
// could be followed.
func (r *Result) classify() Status {
	mostlySkipped := r.Difference != nil && 2*r.Followed() < r.Followed()+r.Skipped
	expect, was := r.Trace.Expect, r.recorded()
	switch {
	case r.Violation != nil && expect == trace.ExpectViolation && (was == nil || r.same()):
		return OK
	case r.Violation != nil:
		return Violated
	case mostlySkipped, expect == "" && was == nil && r.Difference != nil:
		return Differs
	case r.Gap != "":
		return Undecided
	case expect == trace.ExpectViolation:
		return Gone
	}
	return OK
}

// Line returns the file line to report: that of the violating or diverging step, or else 1.
func (r *Result) Line() int {
	switch {
	case r.Violation != nil:
		return LineOf(r.At)
	case r.Difference != nil && r.Status == Differs:
		return LineOf(r.Difference.N)
	}
	return 1
}

// LineOf returns the line number of event n in a trace file. Line 1 is the header.
func LineOf(n int) int { return n + 2 }

// countMatch counts a step that was matched approximately.
func (r *Result) countMatch(s *schedule.Step, e *node.Event) {
	if e.Item == nil {
		r.Outside++
		return
	}
	r.Like[s.Like(e.Item)]++
}
