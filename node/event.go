package node

import (
	"fmt"
	"strings"
	"time"

	"molly/history"
)

// Item is a message or a timer that is pending, or was.
type Item struct {
	ID       ID
	Timer    bool
	From, To int // of a timer: its node, twice
	Type     string
	Body     any
	Key      Key
	Cause    int // the index of the event that made it

	Size, QueueLimit int // see Message

	due time.Duration // of a timer in a timed world, by its node's clock
}

// Event is an action that was done, and what came of it.
type Event struct {
	Action
	ID    ID
	Index int // its place in the execution, from 0
	// Node is the node that took a step; -1 where none did.
	Node  int
	Cause int   // the index of the event that made the item; -1 where there is none
	Item  *Item // the item of the action, as it was before it; or nil

	Sent      []*Item  // messages that were sent, and what a duplication or a change made
	Set       []*Item  // timers that were set
	Gone      []*Item  // timers that will not fire: cleared, replaced, or lost in a crash
	Renewed   []*Item  // timers that were set already, with the same body
	Notes     []string // of the node
	Broken    error    // why the node cannot answer any more
	Digest    uint64   // of the node's state after it, where digests are recorded
	Violation *Violation

	Ops    []history.Event // client operations that the node invoked or completed
	Timers []Timer         // Effect.Set, with the durations
	Suffix []*Event        // stabilize: the events of the fair schedule
	// ReadClock reports that the node read its clock in the step or in the suffix.
	ReadClock bool
	Sampled   bool // the node drew a random number in the step

	rejected error
}

// describe names an event in an error message.
func (w *World) describe(e *Event) string {
	return fmt.Sprintf("event %d (%s)", e.Index, w.label(e))
}

// label reads only fields that are set before the step runs, so the watchdog can call it.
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
