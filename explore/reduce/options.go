package reduce

import (
	"molly/explore/schedule"
	"molly/node/trace"
)

// Stages is a set of minimization stages.
type Stages uint

// The stages.
const (
	Provenance Stages = 1 << iota
	Externals
	Internals
	Contents
	Again    // short random executions near the minimum
	Smallest // exhaustive search of shorter executions

	All = Provenance | Externals | Internals | Contents | Again | Smallest
)

// Options configures minimization. The zero value uses all stages and all levels.
type Options struct {
	// Stages selects the stages; 0 means All.
	Stages Stages
	// Levels lists how closely a message must match a recorded one, strictest first; nil means all.
	Levels []schedule.Level
	// Any accepts any violation, so the result may show a different one.
	Any bool
	// Executions bounds the number of executions; 0 means no bound.
	Executions int
	// Schedules bounds the executions per tested set of events. The first follows the best
	// execution so far; the others deliver another message of the same type somewhere (Alg. 1,
	// TFB). 0 means 1.
	Schedules int
	// NoDiverge abandons an execution at the first state transition that the recorded execution did
	// not make (§6).
	NoDiverge bool
	// Runs is the number of executions per random search; 0 means DefaultRuns, or fewer
	// in the last search of a long execution.
	Runs int
	// Exhaust bounds the events executed by the exhaustive search for a shorter execution over the
	// remaining external events; 0 means DefaultExhaust.
	Exhaust int
	// Seed seeds the random search.
	Seed uint64
	// Progress, if not nil, is called at the start of each stage and after each execution outside
	// the random search.
	Progress func(Progress)
	// Reduced, if not nil, is called with the smallest execution so far after each stage that has
	// changed it.
	Reduced func(*trace.Trace)
}

// DefaultRuns is the number of unsuccessful executions that ends the random search.
const DefaultRuns = 20_000

// fullSearchLength is the greatest length at which a random search gets all of the default runs.
// Beyond it the search gets the same number of events instead, in fewer runs.
const fullSearchLength = 100

// minRuns is the least default number of runs.
const minRuns = 10

// DefaultExhaust is the default event budget of the exhaustive search.
const DefaultExhaust = 1_000_000

// Progress describes a minimization in progress.
type Progress struct {
	Stage             string
	Executions        int // so far
	Events, Externals int // of the smallest execution so far
}

// withDefaults returns the options with defaults applied. The default budgets shrink for nodes in other
// processes, and for executions that end in a long fair suffix.
func (o Options) withDefaults(remote bool, suffix int) Options {
	cost := 1
	if remote {
		cost = 20
	}
	if o.Stages == 0 {
		o.Stages = All
	}
	if o.Levels == nil {
		o.Levels = schedule.Levels()
	}
	if o.Runs == 0 {
		o.Runs = max(minRuns, DefaultRuns/cost/(1+suffix/20))
	}
	if o.Exhaust == 0 {
		o.Exhaust = DefaultExhaust / cost
	}
	o.Schedules = max(1, o.Schedules)
	return o
}
