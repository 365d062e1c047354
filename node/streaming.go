package node

import "slices"

// NewStreamingWorld returns a world for a scheduler that keeps its own event queue. Its memory does
// not grow with the number of events, nor the cost of a step with the number of pending items.
//
// Events, Pending and Enabled return nothing, invariant checkers do not run, Stabilize is not
// supported, and the scheduler is responsible for FIFO order.
func NewStreamingWorld(s *System) *World {
	w := &World{System: s, streaming: true}
	w.begin()
	return w
}

// Timer returns the pending timer of a type at node i, or nil.
func (w *World) Timer(i int, kind string) *Item {
	for _, it := range *w.listOf(i) {
		if it.Timer && it.To == i && it.Type == kind {
			return it
		}
	}
	return nil
}

// listOf returns the list that contains the timers of node i.
func (w *World) listOf(i int) *[]*Item {
	if w.streaming {
		return &w.timers[i]
	}
	return &w.pending
}

func (w *World) nextIndex() int { return w.discarded + len(w.events) }

func (w *World) insert(it *Item, at int) {
	w.byID[it.ID] = it
	if !w.streaming {
		w.pending = slices.Insert(w.pending, at, it)
	} else if it.Timer {
		w.timers[it.To] = append(w.timers[it.To], it)
	}
}

func (w *World) remove(it *Item) {
	delete(w.byID, it.ID)
	if list := w.listOf(it.To); it.Timer || !w.streaming {
		i := slices.Index(*list, it)
		*list = slices.Delete(*list, i, i+1)
	}
}
