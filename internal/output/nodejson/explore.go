package nodejson

import (
	"molly/explore"
	"molly/node/trace"
)

// Explore is the result of molly explore.
type Explore struct {
	Schema  int      `json:"schema"`
	Target  []string `json:"target,omitempty"` // the target arguments and flags
	Verdict string   `json:"verdict"`          // certified, violated or undecided
	Reason  string   `json:"reason,omitempty"` // why the search stopped early or has no verdict
	Bounds  string   `json:"bounds"`           // a description of the bounds
	// classes (equivalence classes of complete executions) or states (of all prefixes)
	Method     string `json:"method"`
	Executions int    `json:"executions"` // executions that ran to completion or to the event bound
	Blocked    int    `json:"blocked"`    // executions pruned as equivalent to earlier ones
	Events     int    `json:"events"`     // events executed, including re-execution
	// the length of the longest execution, excluding the setup
	Depth int `json:"depth"`
	// distinct states, if they were cached; executions then counts final states, blocked counts
	// transitions to known states, and depth is the greatest distance from the initial state
	States      int    `json:"states,omitempty"`
	Transitions int    `json:"transitions,omitempty"` // transitions between cached states
	Identity    string `json:"identity,omitempty"`    // why cached states are distinguished by their history
	Uncached    string `json:"uncached,omitempty"`    // why states could not be cached
	// the verdict assumes that the node processes ignore the clock, which was only tested
	ClockProbed bool `json:"clock_probed,omitempty"`

	Violation *NodeViolation `json:"violation,omitempty"` // the violation in the shortest known failing execution
	Steps     []string       `json:"steps,omitempty"`     // descriptions of that execution's events
	Least     *bool          `json:"least,omitempty"`     // whether no shorter execution has a violation
	Tried     *int           `json:"tried,omitempty"`     // no execution of up to this many events has a violation
	Output    string         `json:"output,omitempty"`    // the saved trace
	Coverage  *NodeCoverage  `json:"coverage,omitempty"`  // what the executions exercised
}

// NewExplore returns the result of an exploration, without its violation.
func NewExplore(r *explore.Result, verdict, reason, bounds string, target []string) Explore {
	return Explore{
		Schema: Schema, Target: target, Verdict: verdict, Reason: reason, Bounds: bounds, Method: string(r.Method),
		Executions: r.Executions, Blocked: r.Blocked, Events: r.Events, Depth: r.Depth,
		States: r.States, Transitions: r.Transitions, Identity: r.Identity, Uncached: r.Uncached,
		ClockProbed: r.ClockProbed, Coverage: newCoverage(r.Coverage),
	}
}

// Found adds a failing execution and the result of the search for a shorter one.
func (j *Explore) Found(t *trace.Trace, a *explore.Answer, least bool, output string) {
	for _, r := range t.Records {
		j.Steps = append(j.Steps, r.String())
		if r.Violation != nil && j.Violation == nil {
			j.Violation = violated(t.Nodes, r.Violation)
		}
	}
	j.Least, j.Tried, j.Output = &least, &a.Tried, output
}
