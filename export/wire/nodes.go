package wire

import (
	"time"

	"molly/explore"
	"molly/explore/fuzz"
	"molly/explore/reduce"
	"molly/explore/replay"
	"molly/internal/front/render/nodejson"
)

// The documents of the node commands. docs/json.md describes their fields.
type (
	Explore         = nodejson.Explore
	Fuzz            = nodejson.Fuzz
	BrokenRuns      = nodejson.BrokenRuns
	FuzzFound       = nodejson.FuzzFound
	Minimize        = nodejson.Minimize
	Reduced         = nodejson.Reduced
	Shorter         = nodejson.Shorter
	NodeViolation   = nodejson.NodeViolation
	Left            = nodejson.Left
	Replay          = nodejson.Replay
	ReplayedTrace   = nodejson.ReplayedTrace
	TraceViolation  = nodejson.TraceViolation
	TraceDifference = nodejson.TraceDifference
	Followed        = nodejson.Followed
	Trace           = nodejson.Trace
	TraceEvent      = nodejson.TraceEvent
	Perf            = nodejson.Perf
	PerfAnomaly     = nodejson.PerfAnomaly
	PerfWait        = nodejson.PerfWait
	PerfEvent       = nodejson.PerfEvent
	PerfCorrelation = nodejson.PerfCorrelation
	PerfChange      = nodejson.PerfChange
)

// NewExplore returns the result of an exploration, without its violation.
func NewExplore(r *explore.Result, verdict, reason, bounds string, target []string) Explore {
	return nodejson.NewExplore(r, verdict, reason, bounds, target)
}

// NewFuzz returns the result of a campaign. files maps fingerprints to saved traces.
func NewFuzz(target []string, seed uint64, names []string, r *fuzz.Result,
	files map[string]string, elapsed time.Duration) Fuzz {
	return nodejson.NewFuzz(target, seed, names, r, files, elapsed)
}

// NewMinimize returns the result of minimizing a trace.
func NewMinimize(file, output string, r *reduce.Result) Minimize {
	return nodejson.NewMinimize(file, output, r)
}

// NewReplay returns the result of replaying traces.
func NewReplay(list []*replay.Result) Replay { return nodejson.NewReplay(list) }

// NodeCoverage is what the executions of a search exercised.
type NodeCoverage = nodejson.NodeCoverage
