// Package live runs programs that have their own threads and clocks.
//
// One event loop ([Run]) owns the clients, the network, the faults and the trace. A [Backend] runs
// the nodes, which speak Maelstrom's protocol. A run takes its inputs either at their planned
// times or in the order of a recorded [Script], as in STS (Scott et al., 2014).
package live

import (
	"context"
	"errors"
	"time"

	"molly/internal/code/live/workload"
)

// Backend runs the nodes of one execution. Only one goroutine calls it.
type Backend interface {
	// Start starts a node, or restarts it after Kill.
	Start(node int) error
	// Kill stops a node and discards its unread output.
	Kill(node int)
	// Pause suspends or resumes a node.
	Pause(node int, paused bool) error
	// Send queues a line, without its newline, for a node. It does not block.
	Send(node int, line []byte) error
	// Next returns the next output, or false when the context ends or, at the latest, at the deadline.
	Next(deadline time.Duration) (Output, bool)
	// Now returns the real or virtual time since the backend was opened. It stands still while Molly
	// is suspended, so that no timeout blames a node for that time.
	Now() time.Duration
	// Stderr returns the end of a node's log.
	Stderr(node int) string
	Close()
}

// Network is a Backend whose nodes communicate without passing through the event loop.
type Network interface {
	// SetCuts replaces the set of cut links, indexed by sender and receiver.
	SetCuts(cut [][]bool)
	// Disrupts reports whether an active cut of some links is having an effect, such as holding traffic.
	Disrupts(cuts func(from, to int) bool) bool
	// Bypassed reports that no traffic between nodes was seen, so cuts cannot have had an effect.
	Bypassed() bool
}

// Serializer is a Backend that can keep the message handlers of a node from racing.
type Serializer interface {
	// Serialize makes each later line wait until its node is idle, for a limited time. 0 ends that.
	Serialize(patience time.Duration)
}

// InputMeter is a Backend that can observe whether its nodes read their input.
type InputMeter interface {
	// Consumed returns the bytes that a node has read since its start, or 0 if that is unknown.
	Consumed(node int) int64
}

// ThreadMeter is a Backend that can observe whether its nodes are waiting for a processor or using one.
type ThreadMeter interface {
	// Runnable reports whether a node has a runnable thread, or false if that is unknown.
	Runnable(node int) bool
}

// WorkMeter is a deterministic Backend that measures its cost. Virtual time is no such measure,
// because it is free while the nodes are idle, and starting them takes almost none.
type WorkMeter interface {
	// Work returns the loop iterations of all programs since the backend was opened.
	Work() uint64
}

// MemoryUser is a Backend whose nodes take their memory from this process, as those of other runs do.
type MemoryUser interface {
	// OutOfMemory reports whether the system has refused a node memory.
	OutOfMemory() bool
}

// Customizer is a Backend that adds its own operations or checker to the workload.
type Customizer interface {
	Customize(*workload.Workload) (*workload.Workload, error)
}

// Simulator is a Backend with its own network, disks and clocks. It adds events to the trace with
// record, and ends the run by setting the trace's Violation or Gap. It calls Stats.AddEffect
// for the faults of its network and disks.
type Simulator interface {
	// Boot starts the servers, before any call of Start. It may return ErrStopped.
	Boot(t *Trace, record func(Event) int) error
	// Inject applies the beginning or end of a fault, before any Kill, Pause or Start for it.
	Inject(f *Input, begins bool, active []*Input)
	// WatchDisk turns the DiskAccess outputs of a node on or off, and sets whether its syncs are slowed.
	WatchDisk(node int, on, slowed bool)
	// Unsynced reports whether a node has unsynced changes from the time since its syncs were slowed.
	Unsynced(node int) bool
	// Finish completes the statistics of the trace.
	Finish()
}

// ErrStopped reports that a run has ended with a verdict while its servers were starting.
var ErrStopped = errors.New("the run has stopped")

// Opener creates the backend of a run.
type Opener func(context.Context, Config) (Backend, error)

// Output is something that a node did.
type Output struct {
	Node int
	Kind OutputKind
	Data []byte
}

// OutputKind determines the meaning of Output.Data.
type OutputKind int

// The kinds of output.
const (
	Stdout     OutputKind = iota // a line
	Stderr                       // a line; only needed if Config.LogEvents is set
	Exited                       // the exit status
	Broken                       // why the node cannot be tested, as a predicate: "wrote …"
	Restarting                   // the Exit.Reason of a server that its restart policy starts again
	DiskAccess                   // the operation that a server has started on a watched disk
)

// MaxLine limits a line of output, and MaxBacklog the unread input of a node, in bytes.
const (
	MaxLine    = 8 << 20
	MaxBacklog = 16 << 20
)
