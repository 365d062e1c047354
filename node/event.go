package node

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"molly/history"
)

// Item is a message or a timer.
type Item struct {
	ID       ID
	Timer    bool
	From, To int // for a timer, both are its node
	Type     string
	Body     any
	Key      Key
	Cause    int // the index of the event that created it

	Size, QueueLimit int // the message's size and its link's queue limit, in bytes; see Message

	due time.Duration // a timer's deadline in a timed world, by its node's clock
}

// Event is an executed action with its results.
type Event struct {
	Action
	ID    ID
	Index int // its position in the execution, from 0
	// Node is the node that took a step, or -1.
	Node  int
	Cause int   // the index of the event that created the item, or -1
	Item  *Item // the action's message or timer before the action, or nil

	Sent      []*Item  // messages sent, or created by a duplicate or change
	Set       []*Item  // timers that were set
	Gone      []*Item  // timers that will not fire: cleared, replaced, or lost in a crash
	Renewed   []*Item  // timers that were already pending with the same body
	Notes     []string // human-readable notes from the node
	Broken    error    // why the node stopped responding
	Digest    uint64   // hash of the node's new state, if World.Digests is set
	Violation *Violation

	Ops    []history.Event // client operations that the node invoked or completed
	Timers []Timer         // the timers that the step requested, with their durations
	Suffix []*Event        // for a Stabilize action, the events of the fair schedule
	// ReadClock reports that a node read its clock in this event or, for a Stabilize action, in the
	// fair schedule that it ran.
	ReadClock bool
	Sampled   bool // the node drew a random number in the step

	// Undecided is a possible violation that an invariant checker could neither confirm nor rule out.
	// The checker sets it. The execution continues, but cannot pass.
	Undecided *Violation

	rejected error
}

// Undecided returns the first [Event.Undecided] of the execution, or nil.
func (w *World) Undecided() *Violation { return firstUndecided(w.events) }

func firstUndecided(events []*Event) *Violation {
	for _, e := range events {
		if v := cmp.Or(e.Undecided, firstUndecided(e.Suffix)); v != nil {
			return v
		}
	}
	return nil
}

func (w *World) describe(e *Event) string {
	return fmt.Sprintf("event %d (%s)", e.Index, w.label(e))
}

// label describes an event briefly. It reads only fields that are set before the node's handler runs,
// so the hang watchdog can call it concurrently.
func (w *World) label(e *Event) string {
	names := w.System.Nodes
	switch {
	case e.Kind == Deliver:
		return fmt.Sprintf("%s: %s from %s", names[e.Node], e.Item.Type, names[e.Item.From])
	case e.Kind == Fire:
		return fmt.Sprintf("%s: timer %s", names[e.Node], e.Item.Type)
	case e.Item != nil:
		return fmt.Sprintf("%v %s", e.Kind, e.Item.Type)
	case e.Node < 0:
		return fmt.Sprintf("%v %s → %s", e.Kind, names[e.Action.Node], names[e.To])
	}
	return strings.TrimSpace(fmt.Sprintf("%s: %v %s", names[e.Node], e.Kind, e.Type))
}
