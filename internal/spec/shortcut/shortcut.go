// Package shortcut lists the settings and language forms that each specialized search or checker
// handles. It refuses all others, so a shortcut cannot accept a kind of fault that it ignores.
//
// A shortcut can still refuse a particular use or combination of the features that it handles.
package shortcut

import (
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/spec/obstacle"
)

// Shortcut classifies the features for one search or checker.
type Shortcut struct {
	handles []Feature
	refuses []Feature // the others; a test requires a decision about each new feature
}

// Supports returns an error that names a feature of the problem which the shortcut does not handle.
func (s *Shortcut) Supports(p *datalog.Program, spec failure.Spec) error {
	if form, found := s.unhandled(forms(p)); found {
		if at := firstUse(p, form); at.IsValid() {
			return &obstacle.Obstacle{Kind: obstacle.UnsupportedAt, Name: string(form), Pos: at}
		}
		return obstacle.UnsupportedForm.Named(string(form))
	}
	switch setting, found := s.unhandled(settings(spec)); {
	case !found:
		return nil
	case setting == Legacy:
		return obstacle.LegacyFaults.New()
	default:
		return obstacle.UnsupportedFault.Named(strings.ToLower(string(setting)))
	}
}

func (s *Shortcut) unhandled(uses []use) (_ Feature, found bool) {
	for _, u := range uses {
		if u.present && !slices.Contains(s.handles, u.feature) {
			return u.feature, true
		}
	}
	return "", false
}

var all = map[string]*Shortcut{}

func declare(name string, s Shortcut) *Shortcut {
	all[name] = &s
	return &s
}

// Steps is the reduction of rounds to interleaved steps, with its search and its checker. A sequence
// of steps can delay any message for any time, and it ignores the settings that only remove runs.
var Steps = declare("steps", Shortcut{
	handles: []Feature{
		Async, Reliable, Loss, Delay, Twice, FIFO, Crashes, Restarts, Pauses, Skew,
		MaxFaults, Lossy, Crashable, CrashUntil, Pausable,
		Queues, Timers, Inputs, FaultRules, Ghosts, Stable, Unsynced, Transients, Linearizable,
		Clocks, Past, FailureOracles,
	},
	refuses: []Feature{Legacy, Parts, AsyncAggregates},
})

// RecoveryTime is the recovery time from the states of [Steps], and its checker. Each message of a
// state must arrive by EFF, exactly once. The delay of a link can end after EFF.
var RecoveryTime = declare("recovery time", Shortcut{
	handles: []Feature{
		Async, Reliable, FIFO, Pauses, Skew,
		MaxFaults, Lossy, Crashable, CrashUntil, Pausable,
		Queues, Timers, Inputs, FaultRules, Ghosts, Stable, Unsynced, Transients, Linearizable,
		Clocks, Past, FailureOracles,
	},
	refuses: []Feature{Loss, Delay, Twice, Crashes, Restarts, Legacy, Parts, AsyncAggregates},
})

// Circuit is the transition system of a round, on which IC3, the enumeration of states and their
// checkers work.
var Circuit = declare("circuit", Shortcut{
	handles: []Feature{
		Async, Reliable, Loss, Delay, Twice, FIFO, Crashes, Restarts, Pauses, Skew, Legacy,
		MaxFaults, Lossy, Crashable, CrashUntil, Pausable,
		Parts, Queues, Timers, Inputs, FaultRules, Ghosts, Stable, Unsynced, Transients, Linearizable,
		Clocks, Past, FailureOracles, AsyncAggregates,
	},
})

// Ranks is the [Circuit] with renumbered counters. On an asynchronous network, a state can hold messages with any
// number of different values, and the circuit itself reads those.
var Ranks = declare("ranks", Shortcut{
	handles: []Feature{
		Loss, Delay, Twice, FIFO, Crashes, Restarts, Pauses, Skew,
		MaxFaults, Lossy, Crashable, CrashUntil, Pausable,
		Parts, Queues, Timers, Inputs, FaultRules, Ghosts, Stable, Unsynced, Transients, Linearizable,
		Clocks, Past, FailureOracles, AsyncAggregates,
	},
	refuses: []Feature{Async, Reliable, Legacy},
})

// Symmetry is the detection of symmetric nodes. A symmetry preserves the three settings that name
// nodes, and the others treat all nodes alike.
var Symmetry = declare("symmetry", Shortcut{
	handles: []Feature{
		Lossy, Crashable, Pausable,
		Async, Reliable, Loss, Delay, Twice, FIFO, Crashes, Restarts, Pauses, Skew, Legacy,
		MaxFaults, CrashUntil,
		Parts, Queues, Timers, Inputs, FaultRules, Ghosts, Stable, Unsynced, Transients, Linearizable,
		Clocks, Past, FailureOracles, AsyncAggregates,
	},
})

// GuidedRuns is the engine of guided runs.
var GuidedRuns = declare("guided runs", Shortcut{
	handles: []Feature{
		Async, Reliable, Loss, Delay, Twice, FIFO, Crashes, Restarts, Pauses, Skew,
		MaxFaults, Lossy, Crashable, CrashUntil, Pausable,
		Parts, Queues, Timers, Inputs, FaultRules, Ghosts, Stable, Unsynced, Transients, Linearizable,
		Clocks, Past, FailureOracles,
	},
	refuses: []Feature{Legacy, AsyncAggregates},
})

// SentMessages is the abstract system of a proof by lemmas, and its checker. It can deliver any sent
// message at any time, and it ignores the settings that only remove runs.
var SentMessages = declare("sent messages", Shortcut{
	handles: []Feature{
		Async, Reliable, Loss, Delay, Twice, FIFO, Crashes, Restarts, Pauses, Skew,
		MaxFaults, Lossy, Crashable, CrashUntil, Pausable,
		Parts, Queues, Timers, Inputs, FaultRules, Ghosts, Stable, Unsynced, Transients, Linearizable,
		Clocks, Past, FailureOracles,
	},
	refuses: []Feature{Legacy, AsyncAggregates},
})

// ConsumedMessages is the variant of [SentMessages] that delivers each message at most once, within
// the maximum delay.
var ConsumedMessages = declare("consumed messages", Shortcut{
	handles: []Feature{
		Loss, Delay, FIFO, Crashes, Restarts, Skew,
		MaxFaults, Lossy, Crashable, CrashUntil, Pausable,
		Parts, Queues, Timers, Inputs, FaultRules, Ghosts, Stable, Unsynced, Transients, Linearizable,
		Clocks, Past, FailureOracles,
	},
	refuses: []Feature{Async, Reliable, Twice, Pauses, Legacy, AsyncAggregates},
})

// CountedMessages is the variant of [SentMessages] that delivers each copy of a message at most once,
// at any time. It handles Async only together with Reliable.
var CountedMessages = declare("counted messages", Shortcut{
	handles: []Feature{
		Async, Reliable, Loss, Delay, FIFO, Crashes, Restarts, Pauses, Skew,
		MaxFaults, Lossy, Crashable, CrashUntil, Pausable,
		Parts, Queues, Timers, Inputs, FaultRules, Ghosts, Stable, Unsynced, Transients, Linearizable,
		Clocks, Past, FailureOracles,
	},
	refuses: []Feature{Twice, Legacy, AsyncAggregates},
})

// Limit is the proof of progress on the system of [SentMessages], and its checker. After the last fault,
// each of these failure models has a synchronous network, and nodes that take a step in every round.
var Limit = declare("limit", Shortcut{
	handles: []Feature{
		Async, Reliable, Loss, Delay, Twice, FIFO, Crashes, Restarts, Pauses, Skew,
		MaxFaults, Lossy, Crashable, CrashUntil, Pausable,
		Parts, Queues, Timers, Inputs, FaultRules, Ghosts, Stable, Unsynced, Transients, Linearizable,
		Clocks, Past, FailureOracles,
	},
	refuses: []Feature{Legacy, AsyncAggregates},
})
