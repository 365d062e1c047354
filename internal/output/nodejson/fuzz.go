package nodejson

import (
	"strings"
	"time"

	"molly/explore/fuzz"
)

// Fuzz is the result of molly fuzz.
type Fuzz struct {
	Schema int      `json:"schema"`
	Target []string `json:"target"` // the target arguments and flags
	Seed   uint64   `json:"seed"`   // the random seed
	// why the campaign ended: runs, until, time, or interrupted (Ctrl-C or a resource limit)
	Ended      string         `json:"ended"`
	Runs       int            `json:"runs"`             // the number of runs
	Events     int            `json:"events"`           // the total number of events
	Did        map[string]int `json:"did"`              // event counts by kind
	Shapes     int            `json:"shapes"`           // the number of abstract node states seen
	LastShape  int            `json:"last_shape"`       // the last run that found a new abstract state
	Broken     *BrokenRuns    `json:"broken,omitempty"` // runs in which a node stopped responding
	Violations []FuzzFound    `json:"violations"`       // distinct violations, in order of discovery
	Elapsed    float64        `json:"elapsed_s"`        // wall-clock time in seconds

	Verdict  string        `json:"verdict"`            // passed, violated or undecided
	Reason   string        `json:"reason,omitempty"`   // why the verdict is undecided
	Coverage *NodeCoverage `json:"coverage,omitempty"` // what the runs exercised
	// the saved traces of possible violations that could not be confirmed
	UndecidedFiles []string `json:"undecided_files,omitempty"`
	// the most messages that one link dropped in a row
	LossStreak int `json:"loss_streak,omitempty"`
}

// BrokenRuns counts the runs in which a node stopped responding.
type BrokenRuns struct {
	Runs  int    `json:"runs"`  // the number of runs
	First int    `json:"first"` // the first of them
	Text  string `json:"text"`  // the error in the first run
}

// FuzzFound is a distinct violation and its shortest run.
type FuzzFound struct {
	Violation NodeViolation `json:"violation"`         // the violation in the shortest run
	Runs      int           `json:"runs"`              // the number of runs with this violation
	First     int           `json:"first"`             // the first of them
	Run       int           `json:"run"`               // the shortest run
	Events    int           `json:"events"`            // its number of events, including the setup
	Externals int           `json:"externals"`         // its number of external events
	File      string        `json:"file,omitempty"`    // the saved trace
	Exact     bool          `json:"exact"`             // whether the trace replayed exactly
	Differs   string        `json:"differs,omitempty"` // otherwise, the first difference
}

// NewFuzz returns the result of a campaign on a target. files has the saved traces, by fingerprint.
func NewFuzz(target []string, seed uint64, names []string, r *fuzz.Result, files map[string]string, elapsed time.Duration) Fuzz {
	j := Fuzz{
		Schema: Schema, Target: append([]string{}, target...), Seed: seed, Ended: string(r.Ended), Runs: r.Runs, Events: r.Events, Did: map[string]int{},
		Shapes: r.Shapes, LastShape: r.LastShape, Violations: []FuzzFound{}, Elapsed: Seconds(elapsed),
		LossStreak: r.LossStreak,
	}
	j.Verdict, j.Reason = "undecided", strings.Join(r.Inconclusive(), "; ")
	if r.Passed() {
		j.Verdict = "passed"
	} else if len(r.Violations) > 0 {
		j.Verdict = "violated"
	}
	j.Coverage = newCoverage(r.Coverage)
	for kind, n := range r.Did {
		j.Did[kind.String()] = n
	}
	if r.Broken > 0 {
		j.Broken = &BrokenRuns{r.Broken, r.FirstBroken, r.WhyBroken}
	}
	for _, v := range r.Violations {
		found := FuzzFound{
			Violation: *violated(names, &v.Violation), Runs: v.Count, First: v.First, Run: v.Run, Events: v.Events, Externals: v.Externals,
			File: files[v.Fingerprint], Exact: v.Differs == nil,
		}
		if v.Differs != nil {
			found.Differs = v.Differs.Error()
		}
		j.Violations = append(j.Violations, found)
	}
	return j
}
