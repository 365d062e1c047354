package node

import (
	"encoding/json"
	"time"

	"molly/history"
)

// Node is a deterministic state machine. Each method is one atomic step, whose result must depend
// only on the node's earlier steps. A node must not block, read the real clock, use unseeded
// randomness, or modify a message body.
//
// The [World] reports a panic in a node as a [Violation].
type Node interface {
	// Start is a node's first step. content is its configuration, such as its peers, and may be
	// nil.
	Start(content json.RawMessage) Effect
	// Deliver handles a message.
	Deliver(from int, m Message) Effect
	// Fire handles the expiry of a timer that the node has set.
	Fire(t Timer) Effect
	// Command handles a request from a client or an administrator.
	Command(kind string, body json.RawMessage) Effect
	// Restart is the first step after a crash. The node keeps only its stable storage, or nothing
	// if lost is set.
	Restart(lost bool) Effect
	// State returns a snapshot of the node for display and for predicates. It is encoded as JSON,
	// and later steps must not modify it.
	State() any
}

// Digester is a node that hashes its own state, which is faster than the default hash of the JSON
// of State. Different states must have different hashes.
type Digester interface{ Digest() uint64 }

// Editor is a node whose state can be edited between steps.
type Editor interface {
	// SetState replaces the state with JSON in the format of State.
	SetState(state json.RawMessage) error
}

// Effect is the output of a step.
type Effect struct {
	Send  []Message
	Set   []Timer  // replaces any pending timer of the same type
	Clear []string // types of timers to cancel
	Notes []string // human-readable notes on the step
	// Broken reports why the node stopped responding, such as its process exiting. The node is then
	// down.
	Broken error

	// Ops are the client operations that the node invokes or completes in the step.
	Ops []history.Event
	// Violation reports a bug that the node detected, such as the death of its process.
	Violation *Violation
	// Err reports that the node cannot be tested as it is set up. See World.Err.
	Err error
	// Rejected reports that a command is malformed and was ignored. A search in which every
	// command of some type is rejected is inconclusive.
	Rejected error
	// Warnings are shown once each, with the coverage of a search.
	Warnings []string
	// Mistakes are warnings about likely programming errors. They are shown whatever the verdict.
	Mistakes []string
	// ReadClock reports that the step read the clock. A search in which the clock cannot advance
	// is then inconclusive.
	ReadClock bool
}

// Process is a node that runs in another process, where Molly sees neither its memory nor whether
// it reads the clock. Searches test both by re-executing a sample of their runs.
type Process interface {
	// Kill ends the process of a crashed node, if possible, so that Restart starts a new one.
	Kill()
}

// Logger is a node with a log, such as the standard error of a process.
type Logger interface {
	// Log returns the last lines of this execution, each indented and preceded by a newline.
	Log() string
}

// Seeded is a node that uses random numbers.
type Seeded interface {
	// Seed is called before each step. The seed derives from that of the node's start action and
	// from the event ID, so it survives replay and the removal of unrelated events.
	Seed(seed uint64)
}

// Message is a message as its sender and receiver see it.
type Message struct {
	To   int
	Type string
	Body any // encoded as JSON; neither sender nor receiver may modify it
	Key  Key

	// Size is in bytes. If QueueLimit is not zero, the message is dropped when more than that many
	// bytes would be queued on its link. Untimed searches ignore both.
	Size, QueueLimit int
}

// Timer is a timer that a node sets. A node has at most one of each type.
type Timer struct {
	Type string
	Body any
	Key  Key

	// In a timed simulation, the timer fires after After plus a random part of Jitter. If both are
	// zero, the simulation chooses. A pending timer with the same body keeps its deadline unless
	// Reset is true. Other searches fire timers in any order; see Action.Timed.
	After, Jitter time.Duration
	Reset         bool
}

// Key holds the fingerprints that match messages of the same type when a trace is replayed in a
// different order. A zero field defaults to the body's own key if it is [Keyed], and otherwise to
// the hash of its JSON.
type Key struct {
	Bytes  uint64 // a hash of the whole message body
	Masked uint64 // omits fields that vary between executions, such as terms and counters
}

// Keyed is a body that computes its key on demand.
type Keyed interface{ Key() Key }
