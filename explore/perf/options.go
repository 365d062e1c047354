package perf

import (
	"cmp"
	"errors"
	"fmt"
	"time"

	"molly/node"
	"molly/node/trace"
)

// Defaults of Options.
const (
	DefaultRuns          = 200
	DefaultTrain         = 5
	DefaultLearn         = 30
	DefaultSlowdown      = 3
	DefaultContinuations = 10
	defaultHorizon       = 5 * time.Minute
)

// Options configure an analysis. Zero values select the defaults.
type Options struct {
	// Until is the stopping condition, in the syntax of package predicate. The default is the
	// system's Goal.
	Until string
	// Never lists conditions that must not hold in any state.
	Never []string `json:",omitempty"`
	Model Model
	Seed  uint64

	// Train is the number of runs that measure handler durations. Training is skipped if Train is
	// negative or Model.Handlers has the key "*", and the result is then deterministic.
	Train int
	Learn int  // the number of runs from which the bound is learned
	Runs  int  // the total number of runs, including those
	All   bool // continue after the first anomaly

	// Slowdown sets the bound to a multiple of the 10th percentile. The random network and start
	// delays on a run's critical path do not count against this bound.
	Slowdown float64
	IQR      bool          // use MacePC's bound instead: Q3 + 1.5·IQR
	Deadline time.Duration // use an absolute bound instead

	Horizon time.Duration // virtual time after which a run is stuck
	Events  int           // limit per run: 200,000, or 10,000 for processes

	Continuations int // random continuations per prefix and per swap
	// Effort is the number of events for each of the race search and minimization: 500,000, or
	// 20,000 for processes. If it is negative, the divergence search is skipped too.
	Effort int

	// Baseline selects an earlier analysis to compare with. It sets Seed, Runs and All.
	// To reuse its handler durations, pass its Model too.
	Baseline  *Baseline
	Tolerance float64 // relative slowdown that is not a regression

	Header   trace.Header                 // of the traces
	Progress func(phase string, runs int) `json:"-"` // called after each run
}

func (o *Options) normalize(s *node.System) error {
	events, effort := 200_000, 500_000
	if s.Remote {
		events, effort = 10_000, 20_000
	}
	if b := o.Baseline; b != nil {
		if err := b.validate(); err != nil {
			return err
		}
		o.Seed, o.Runs, o.All = b.Seed, len(b.Seconds), true
	}
	o.Events, o.Effort = cmp.Or(o.Events, events), cmp.Or(o.Effort, effort)
	o.Train, o.Runs = cmp.Or(o.Train, DefaultTrain), cmp.Or(o.Runs, DefaultRuns)
	o.Learn = min(cmp.Or(o.Learn, DefaultLearn), o.Runs, maxTimes)
	o.Slowdown = cmp.Or(o.Slowdown, DefaultSlowdown)
	o.Continuations = cmp.Or(o.Continuations, DefaultContinuations)
	o.Horizon = cmp.Or(o.Horizon, max(defaultHorizon, min(2*o.Deadline, node.MaxDuration)))
	switch {
	case o.Until == "" && s.Goal == nil:
		return ErrNoCondition
	case min(o.Runs, o.Learn, o.Events, o.Continuations) < 0:
		return errors.New("the numbers of runs, events and continuations must be positive")
	case o.Deadline == 0 && o.Learn < minRuns:
		return fmt.Errorf("learning a bound takes at least %d runs; for fewer, set a deadline", minRuns)
	case !(o.Slowdown > 1):
		return fmt.Errorf("slowdown %v: must be greater than 1", o.Slowdown)
	case !(o.Tolerance >= 0):
		return fmt.Errorf("tolerance %v: must not be negative", o.Tolerance)
	case o.Horizon < 0 || o.Horizon > node.MaxDuration:
		return fmt.Errorf("horizon %v: must be positive and at most a year", o.Horizon)
	case o.Deadline < 0 || o.Deadline > o.Horizon:
		return fmt.Errorf("deadline %v: must be positive and within the horizon, %v", o.Deadline, o.Horizon)
	}
	return nil
}

// ErrNoCondition reports that neither Options.Until nor the system's Goal is set.
var ErrNoCondition = errors.New("the target has no default stopping condition")
