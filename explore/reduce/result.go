package reduce

import (
	"time"

	"molly/node"
	"molly/node/trace"
)

// Result is the outcome of a minimization.
type Result struct {
	Trace     *trace.Trace    // the minimized trace, as last replayed
	Violation *node.Violation // has the original violation's fingerprint
	Stages    []Stage         // starting with the original trace
	Pace      []Pace          // the size over time
	// Executions is the total number of executions.
	Executions int
	// Left has, for each event of the trace, the outcome without it. It is nil if minimization
	// ended early.
	Left []Left
	// Minimal reports 1-minimality: removing any one event loses the violation.
	Minimal bool
	Lower   Lower
	Ending  Ending
}

// Stage is the size of the smallest execution after a stage.
type Stage struct {
	Name       string
	Round      int           // the number of successful random searches so far
	Events     int           // total
	Externals  int           // external events
	Executions int           // of the stage
	Elapsed    time.Duration // of the stage
}

// Internal returns the number of internal events.
func (s Stage) Internal() int { return s.Events - s.Externals }

// Pace is the length of the shortest failing trace after a number of executions.
type Pace struct {
	Executions int `json:"executions"` // so far
	Events     int `json:"events"`     // of the smallest execution
}

// Left is the outcome of an execution with one event removed.
type Left struct {
	Fit       int             // how many of the other events still execute
	Violation *node.Violation // their violation, or nil
}

// Ending is why a reduction ended.
type Ending int

// The endings.
const (
	Fixpoint    Ending = iota // no stage makes progress
	Spent                     // the execution budget ran out
	Interrupted               // by its context or an error
)

func (e Ending) String() string { return [...]string{"fixpoint", "spent", "interrupted"}[e] }

// MarshalText writes the name.
func (e Ending) MarshalText() ([]byte, error) { return []byte(e.String()), nil }
