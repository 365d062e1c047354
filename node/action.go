package node

import (
	"bytes"
	"encoding/json"
	"fmt"
	"time"
)

// Kind is a kind of action.
type Kind int

// The kinds of actions.
const (
	Start     Kind = iota + 1
	Command        // a request from a client or an administrator
	Crash          // cancels the node's timers; messages to it stay pending
	Restart        // restarts a crashed node, with or without its stable storage
	Deliver        // delivers a message
	Fire           // fires a timer
	Drop           // discards a message permanently
	Duplicate      // adds a pending copy of a message
	Change         // edits the body of a message or timer
	SetState       // edits a node's state
	Cut            // blocks a link; its messages stay pending
	Heal           // unblocks a link
	// Stabilize heals all faults, runs a fair schedule and checks liveness. It ends the execution.
	Stabilize
)

var kindNames = [...]string{"", "start", "command", "crash", "restart", "deliver", "fire", "drop", "duplicate", "change", "set-state", "cut", "heal", "stabilize"}

func (k Kind) String() string {
	if k <= 0 || int(k) >= len(kindNames) {
		return fmt.Sprintf("Kind(%d)", int(k))
	}
	return kindNames[k]
}

// MarshalText returns the kind's name.
func (k Kind) MarshalText() ([]byte, error) { return []byte(k.String()), nil }

// UnmarshalText parses a kind's name.
func (k *Kind) UnmarshalText(text []byte) error {
	for i, name := range kindNames {
		if name != "" && name == string(text) {
			*k = Kind(i)
			return nil
		}
	}
	return fmt.Errorf("unknown event kind %.40q", text)
}

// External reports whether the kind is an external event, which needs no pending message or timer.
func (k Kind) External() bool {
	switch k {
	case Deliver, Fire, Drop, Duplicate, Change:
		return false
	}
	return true
}

// Action is a scheduler's instruction to a World. Which fields apply depends on Kind.
type Action struct {
	Kind Kind
	// ID is the event ID of an external action. If it is zero, the World assigns one. A recorded
	// action keeps its ID even if earlier actions are removed.
	ID   ID
	Item ID              // the message or timer of a Deliver, Fire, Drop, Duplicate or Change
	Node int             // the affected node; for Cut and Heal, the sender
	To   int             // the receiver of a Cut or Heal
	Type string          // the type of a Command
	Body json.RawMessage // the argument of a Start, Command, Change or SetState
	Lost bool            // for a Restart: stable storage is lost, too
	Seed uint64          // for a Start, the node's random seed (see Seeded); otherwise it overrides that seed
	At   time.Duration   // virtual time, in a timed execution; see Clocked
	Skew time.Duration   // how far the clock of the step's node is ahead of At
	// Timed makes the execution advance its virtual clock from this action on. Action.At is then a
	// lower bound: the clock never goes back, and firing a timer moves it to the timer's deadline.
	Timed bool

	injected *Item // a message from another world, which Inject delivers
}

// Equal reports whether two actions are the same.
func (a Action) Equal(b Action) bool {
	return a.Kind == b.Kind && a.ID == b.ID && a.Item == b.Item && a.Node == b.Node && a.To == b.To &&
		a.Type == b.Type && a.Lost == b.Lost && a.Seed == b.Seed && a.At == b.At &&
		a.Skew == b.Skew && a.Timed == b.Timed && bytes.Equal(a.Body, b.Body)
}

// Name returns the event ID for the n-th occurrence of this action, counted from 0.
func (a Action) Name(n int) ID {
	if !a.Kind.External() {
		return hashID(uint64(a.Kind), uint64(a.Item), uint64(n), Hash(a.Body))
	}
	lost := uint64(0)
	if a.Lost {
		lost = 1
	}
	return hashID(uint64(a.Kind), uint64(a.Node), uint64(a.To), HashString(a.Type), Hash(a.Body), lost, uint64(n))
}
