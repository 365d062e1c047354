package nodejson

import (
	"time"

	"molly/explore/reduce"
	"molly/node"
)

// Minimize is the result of molly minimize.
type Minimize struct {
	Schema     int           `json:"schema"`
	Trace      string        `json:"trace"`            // the input trace
	Target     []string      `json:"target,omitempty"` // the target arguments and flags
	Output     string        `json:"output,omitempty"` // the minimized trace file
	Violation  NodeViolation `json:"violation"`        // the preserved violation
	Stages     []Reduced     `json:"stages"`           // the trace size after each stage
	Pace       []reduce.Pace `json:"pace"`             // the trace size over time
	Executions int           `json:"executions"`       // the total number of executions
	Events     []Left        `json:"events"`           // the remaining events
	Minimal    bool          `json:"minimal"`          // whether the trace is known to be 1-minimal
	Shorter    Shorter       `json:"shorter"`          // the result of the exhaustive search
	// why minimization ended: a fixpoint, the execution limit or an interrupt
	Ending  reduce.Ending `json:"ending"`
	Elapsed float64       `json:"elapsed_s"` // wall-clock time in seconds
}

// Reduced is the size of the smallest execution after a stage of a reduction.
type Reduced struct {
	// initial, provenance, externals, chains, internals, contents, check (1-minimality), again (random search) or smallest (exhaustive search)
	Stage      string `json:"stage"`
	Round      int    `json:"round"`      // the number of earlier successful random searches
	Events     int    `json:"events"`     // the number of events
	Externals  int    `json:"externals"`  // the number of external events
	Executions int    `json:"executions"` // how many executions the stage took
}

// Shorter is the result of searching all shorter executions with the same external events.
type Shorter struct {
	// no execution of up to this many events has the violation
	Tried  int  `json:"tried"`
	Proved bool `json:"proved"` // whether no shorter execution has the violation
	Events int  `json:"events"` // events executed by the search
}

// NodeViolation is a violation of an execution of nodes.
type NodeViolation struct {
	Fingerprint string   `json:"fingerprint"`     // identifies the bug across executions
	Text        string   `json:"text"`            // a human-readable description
	Nodes       []string `json:"nodes,omitempty"` // the nodes involved
}

// Left is a remaining event and the effect of removing it.
type Left struct {
	Text string `json:"text"` // a human-readable description
	// how many other events still run without it; omitted if not checked
	Fit     *int           `json:"fit,omitempty"`
	Without *NodeViolation `json:"without,omitempty"` // the violation that occurs without it, if any
}

// NewMinimize returns the document for a minimization.
func NewMinimize(file, output string, r *reduce.Result) Minimize {
	names := r.Trace.Nodes
	j := Minimize{
		Schema: Schema, Trace: file, Target: r.Trace.Options, Output: output, Violation: *violated(names, r.Violation),
		Pace: r.Pace, Executions: r.Executions, Minimal: r.Minimal, Shorter: Shorter(r.Lower), Ending: r.Ending,
	}
	var elapsed time.Duration
	for _, s := range r.Stages {
		j.Stages = append(j.Stages, Reduced{s.Name, s.Round, s.Events, s.Externals, s.Executions})
		elapsed += s.Elapsed
	}
	j.Elapsed = Seconds(elapsed)
	for i, rec := range r.Trace.Records {
		e := Left{Text: rec.String()}
		if i < len(r.Left) {
			e.Fit, e.Without = &r.Left[i].Fit, violated(names, r.Left[i].Violation)
		}
		j.Events = append(j.Events, e)
	}
	return j
}

func violated(names []string, v *node.Violation) *NodeViolation {
	if v == nil {
		return nil
	}
	out := &NodeViolation{Fingerprint: v.Fingerprint, Text: v.Text}
	for _, n := range v.Nodes {
		out.Nodes = append(out.Nodes, names[n])
	}
	return out
}
