package perf

import (
	"time"

	"molly/internal/base/stats"
	"molly/node"
	"molly/node/trace"
)

// Verdict is the conclusion of an analysis.
type Verdict string

// The verdicts.
const (
	Passed    Verdict = "passed"
	Slow      Verdict = "slow"      // a run exceeded the bound
	Stuck     Verdict = "stuck"     // some runs met the condition, and one did not
	Violated  Verdict = "violated"  // a node panicked or reported a violation
	Regressed Verdict = "regressed" // no anomaly, but slower than the baseline
	Undecided Verdict = "undecided" // see Result.Reason
)

// Ending is the reason why a run ended.
type Ending string

// The endings.
const (
	Completed  Ending = "completed"
	Quiescent  Ending = "quiescent" // no event can run
	Horizon    Ending = "horizon"
	EventLimit Ending = "event limit"
	Violation  Ending = "violation"
)

func (e Ending) stuck() bool { return e == Quiescent || e == Horizon }

// Result is the result of an analysis. All durations are virtual.
type Result struct {
	Verdict   Verdict
	Reason    string // why the verdict is Undecided
	Warnings  []string
	Nodes     []string
	Condition string
	PerNode   bool // the condition is the system's goal, which each node reaches by itself
	Seed      uint64
	Model     Model // including the trained handler durations

	Runs, Anomalies, Incomplete int // of the search
	Simulations, Events         int // of all phases
	// Times has the completion times of the first 10,000 runs. A stuck run counts as the horizon.
	Times []time.Duration
	Bound time.Duration
	Rule  string // how the bound was chosen

	// Typical is the median run if there is no anomaly. Its path shows waits that all runs share.
	Typical *Run

	Slow *Run // the worst anomaly, or nil
	// Good is the fast run that shares the longest prefix with Slow, or nil.
	Good         *Run
	Divergence   *Divergence
	Race         *Race
	Minimal      *Minimal
	Correlations []Correlation // strongest first, periodic event types last
	Comparison   []Change
}

// Passed reports whether every run met the condition in time.
func (r *Result) Passed() bool { return r.Verdict == Passed }

// Quantile returns a quantile of Times.
func (r *Result) Quantile(p float64) time.Duration {
	return time.Duration(stats.Quantile(floats(r.Times), p))
}

// Run is a recorded run.
type Run struct {
	Ending    Ending
	Time      time.Duration
	Violation *node.Violation
	// Completed has the time at which each node reached the goal, or -1. With Options.Until, it is
	// the time of the node's last state change.
	Completed []time.Duration
	// Path is the critical path of a completed run, longest wait first. It adds up to Time.
	Path  []Wait
	Trace *trace.Trace
}

// Wait is the total time that a critical path spends on one activity.
type Wait struct {
	Activity string // such as "n7 waited for timer maintenance"
	Time     time.Duration
	Count    int
	Note     string // the node's first note when such a timer fired
	Event    int    // index of the event that ends the last such wait

	node      int
	eventType string
}

// Divergence is the point after which no sampled continuation of the slow run is fast.
type Divergence struct {
	Event int           // index of the first event whose delays differ in the good run
	Fast  time.Duration // the limit for a fast run, applied like Result.Bound
	Runs  int           // spent on the search
}

// Race is a pair of events at one node whose order decides whether the run is slow.
type Race struct {
	First, Second int           // event indexes in the slow run
	Swapped       time.Duration // completion time if only their order changes
	// Of Trials random continuations of each order, these were fast.
	Trials, FastAsRecorded, FastSwapped int
	// Trace is the run with only their order changed. It is nil if the analysis was interrupted.
	Trace *trace.Trace
}

// Minimal is a simplified slow run. Messages and timers on which the slow path does not depend stay
// pending in it.
type Minimal struct {
	// Delays are the events of the slow run that keep their random delays. All others get medians.
	Delays   []int
	Time     time.Duration
	Trace    *trace.Trace // the race, the last event, and the events that happen before them
	Complete bool         // false if Options.Effort ran out
}

// Correlation relates the frequency of an event type to completion time.
type Correlation struct {
	Event           string  // such as "message Accepted, sending Remove"
	R               float64 // Pearson's coefficient
	Periodic        bool    // counts the events caused by periodic timers, which any long run has more of
	Counts, Seconds []float64
}
