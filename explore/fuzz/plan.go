// Package fuzz runs random executions of asynchronous nodes (DEMi, Scott et al. 2016, §4). It
// interleaves external events, deliveries and timers at random, and checks the invariants after
// each event.
//
// A [Plan] sets the frequency of each kind of event. A [Walker] applies random actions to one
// world. A [Campaign] runs many executions on all cores and reports their violations.
package fuzz

import (
	"encoding/json"
)

// Plan configures random executions of a system. Weights are relative to 1 for delivering an
// enabled message, and weight 0 disables an event. The zero Plan only delivers messages.
// docs/internals/formats.md describes the file format.
type Plan struct {
	// Events bounds the events of an execution, including its setup; 0 means no bound.
	Events int `json:"events,omitempty"`
	// Externals bounds the external events after the setup; 0 means no bound.
	Externals int `json:"externals,omitempty"`
	// Fair switches to a deterministic fair schedule once a node has fired this many timers:
	// deliver all enabled messages, oldest first, fire a timer at the node that has fired fewest,
	// and repeat, with no external events. 0 means never.
	Fair int `json:"fair,omitempty"`

	Timer  float64            `json:"timer,omitempty"`  // the weight of each timer
	Timers map[string]float64 `json:"timers,omitempty"` // per timer type, overriding Timer
	// Skew bounds how many more timers a node fires than any other node with an enabled timer; 0
	// means no bound.
	Skew int `json:"skew,omitempty"`

	Drop      float64 `json:"drop,omitempty"`      // the weight per deliverable message
	Duplicate float64 `json:"duplicate,omitempty"` // likewise

	Crash   float64 `json:"crash,omitempty"`   // per node that is up
	Restart float64 `json:"restart,omitempty"` // per node that is down
	Lose    float64 `json:"lose,omitempty"`    // the probability that a restart loses stable storage, 0 to 1

	Cut       float64 `json:"cut,omitempty"`       // the weight of cutting one intact link, in one direction
	Heal      float64 `json:"heal,omitempty"`      // the weight of healing one cut link
	Partition float64 `json:"partition,omitempty"` // the weight of cutting all links between two groups; one external event
	Reunite   float64 `json:"reunite,omitempty"`   // the weight of healing all links; one external event

	Command  float64   `json:"command,omitempty"` // the total weight of all commands
	Commands []Command `json:"commands,omitempty"`

	// Waits are barriers, passed in order, that delay external events.
	Waits []Wait `json:"waits,omitempty"`

	// Swarm varies the weights and the scheduling policy from run to run. Zero weights stay zero.
	Swarm bool `json:"swarm,omitempty"`
	// Idle is how many faults a run injects while no message or timer is enabled. 0 means no bound.
	Idle int `json:"idle,omitempty"`
	// Down is how many nodes may be down at a time. 0 means no bound.
	Down int `json:"down,omitempty"`
	// ReliableSelf exempts the messages that a node sends to itself from drops and duplication.
	ReliableSelf bool `json:"reliable_self,omitempty"`

	// Version is the version of the file format. 0 means 1.
	Version int `json:"version,omitempty"`
	// Clock advances virtual time: firing a timer moves the clock to the timer's deadline.
	Clock bool `json:"clock,omitempty"`
	// Pause is the weight of pausing a running node while time passes. It requires Clock.
	Pause float64 `json:"pause,omitempty"`
	// ClockSkewMS bounds the difference between two clocks, in milliseconds. It requires Clock.
	ClockSkewMS float64 `json:"clock_skew_ms,omitempty"`
	// Mix draws a scheduler and a length for each run, and makes most runs shorter than Events.
	Mix bool `json:"mix,omitempty"`
	// Guide is the size of a block of runs. Half of the runs continue an earlier run of their block
	// from a rare transition. 0 makes all runs independent.
	Guide int `json:"guide,omitempty"`
	// Quorum makes half of the runs keep only a bare majority of the nodes connected, and aim faults
	// at the node that has just changed its role. It has no effect without Mix.
	Quorum bool `json:"quorum,omitempty"`
	// Lossy makes some runs drop most messages of one class, such as those to one node, and all
	// messages on cut links. It has no effect without Drop.
	Lossy bool `json:"lossy,omitempty"`
}

// Command is a kind of client command.
type Command struct {
	Type string `json:"type"`
	// Body is the command's body. $n expands to the number of the external event within its
	// execution, and $node to the name of a random node.
	Body json.RawMessage `json:"body,omitempty"`
	// Nodes are the nodes that may receive it; empty means all.
	Nodes []string `json:"nodes,omitempty"`
	// Weight is relative to the other commands; 0 means 1.
	Weight float64 `json:"weight,omitempty"`
}

// Wait delays external events until a condition holds.
type Wait struct {
	// After is the number of external events, excluding the setup, that precede the wait.
	After int `json:"after,omitempty"`
	// For is a condition of package predicate, or "quiescence".
	For string `json:"for"`
}

// quiescence is a wait until no message can be delivered.
const quiescence = "quiescence"

// Default returns a plan for an unknown system. It delays, drops and duplicates messages, partitions
// the network, and pauses and crashes nodes, which keep their disks. Its commands have no bodies.
func Default(commands ...string) Plan {
	p := Plan{
		Events: 1000, Timer: 0.1, Drop: 0.02, Duplicate: 0.02, Crash: 0.002, Restart: 0.05,
		Partition: 0.002, Reunite: 0.05, Swarm: true, Idle: 2, Clock: true, Pause: 0.005,
		Mix: true, Guide: 1024, Quorum: true, Lossy: true,
	}
	for _, kind := range commands {
		p.Command = 0.1
		p.Commands = append(p.Commands, Command{Type: kind})
	}
	return p
}

// Faults returns a plan of the given length with message, node and link faults.
func Faults(events int) Plan {
	return Plan{
		Events: events, Timer: 0.3, Drop: 0.05, Duplicate: 0.05, Crash: 0.02, Restart: 0.1, Lose: 0.1,
		Cut: 0.03, Heal: 0.05, Partition: 0.005, Reunite: 0.02, Command: 0.1,
	}
}
