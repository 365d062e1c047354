package node

import (
	"maps"
	"slices"
	"time"
)

// Cloner is a Node or an Oracle that can be copied, so that a debugger need not replay an execution
// from its start. Only a replay reveals nondeterminism, so code under test should not implement it.
type Cloner[T any] interface {
	// Clone returns a copy that shares no mutable state.
	Clone() T
}

// Checkpoint is a saved state of a world.
type Checkpoint struct {
	world World
	due   []time.Duration // of the pending items, which events share and a renewal modifies
}

// Checkpoint saves the current state. It returns nil if a node or an invariant checker is no
// [Cloner], or if the execution has client operations.
func (w *World) Checkpoint() *Checkpoint {
	if w.streaming || w.monitor != nil || !cloneable(w.nodes) || !cloneable(w.oracles) {
		return nil
	}
	c := &Checkpoint{}
	c.world.copyFrom(w)
	for _, it := range w.pending {
		c.due = append(c.due, it.due)
	}
	return c
}

// Restore discards the execution and returns to one of the world's own checkpoints.
func (w *World) Restore(c *Checkpoint) {
	w.Reset()
	w.copyFrom(&c.world)
	for i, it := range w.pending {
		it.due = c.due[i]
		w.byID[it.ID] = it
	}
}

func (w *World) copyFrom(from *World) {
	w.nodes, w.oracles = cloneAll(from.nodes), cloneAll(from.oracles)
	w.status, w.broken, w.cut = slices.Clone(from.status), slices.Clone(from.broken), slices.Clone(from.cut)
	w.pending, w.times, w.seeds = slices.Clone(from.pending), maps.Clone(from.times), slices.Clone(from.seeds)
	w.clocks, w.timed, w.now = slices.Clone(from.clocks), from.timed, from.now
	w.first, w.err, w.stabilized = from.first, from.err, from.stabilized
	// These lists only grow, so the copies can share them.
	w.events, w.warnings, w.mistakes = slices.Clip(from.events), slices.Clip(from.warnings), slices.Clip(from.mistakes)
}

func cloneable[T any](list []T) bool {
	return !slices.ContainsFunc(list, func(v T) bool {
		_, ok := any(v).(Cloner[T])
		return !ok
	})
}

func cloneAll[T any](list []T) []T {
	clones := make([]T, len(list))
	for i, v := range list {
		clones[i] = any(v).(Cloner[T]).Clone()
	}
	return clones
}
