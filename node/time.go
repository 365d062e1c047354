package node

import "time"

// MaxDuration is the longest timer or delay that a simulation distinguishes.
const MaxDuration = 365 * 24 * time.Hour

// Clocked is a node that reads virtual time.
type Clocked interface {
	// SetClock is called before each step with the latest Action.At of the node's steps.
	// In an untimed execution the clock stays at zero.
	SetClock(now time.Duration)
}

// Goal is the default stopping condition of a timed simulation. It holds when every node that has
// not crashed has reached it.
type Goal struct {
	Text string // such as "every node has the file"
	// Reached is called after each step of node i, so it must read only that node's state.
	Reached func(w *World, i int) bool
}

// clock advances the clock of an event's node and returns it.
func (w *World) clock(e *Event) time.Duration {
	if w.clocks == nil {
		if e.At == 0 {
			return 0
		}
		w.clocks = make([]time.Duration, len(w.nodes))
	}
	w.clocks[e.Node] = max(w.clocks[e.Node], e.At)
	return w.clocks[e.Node]
}
