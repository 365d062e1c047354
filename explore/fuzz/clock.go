package fuzz

import (
	"slices"
	"time"

	"molly/node"
)

const (
	// A pause lasts from 1 ms to about an hour, log-uniformly, because the timeouts that nodes
	// compare with their clocks are unknown.
	pauseDoublings = 22
	// skewPeriod is the mean number of a node's steps between changes of its clock offset.
	skewPeriod = 16
)

// clock is the walker's part of virtual time. The world moves the clock for timers.
type clock struct {
	resume      time.Duration   // the end of the latest pause
	paused      int             // the node
	pausedSteps int             // for which it is still held back
	offsets     []time.Duration // by node; nil without skew
}

// pause lets time pass while a node takes no steps, as in a long garbage collection.
func (k *Walker) pause(i int) {
	length := time.Millisecond << k.random.IntN(pauseDoublings)
	length += time.Duration(k.random.Int64N(length.Milliseconds())) * time.Millisecond
	k.resume = k.world.Now() + length
	k.paused, k.pausedSteps = i, pick(k.random, 0, 4, 16)
}

// holdPaused removes the items of a paused node, unless nothing else can run.
func (k *Walker) holdPaused(enabled []*node.Item) []*node.Item {
	if k.pausedSteps == 0 {
		return enabled
	}
	k.pausedSteps--
	runnable := func(it *node.Item) bool { return it.To != k.paused && (!it.Timer || k.c.weightOf(it.Type) > 0) }
	if !slices.ContainsFunc(enabled, runnable) {
		return enabled
	}
	return slices.DeleteFunc(enabled, func(it *node.Item) bool { return it.To == k.paused })
}

// stamp adds the time to an action. Offsets are between zero and the bound, so any two clocks
// differ by at most the bound.
func (k *Walker) stamp(a *node.Action) {
	a.Timed, a.At = !k.world.Timed(), k.resume
	bound := time.Duration(k.c.plan.ClockSkewMS * float64(time.Millisecond))
	if bound == 0 {
		return
	}
	draw := func() time.Duration {
		return pick(k.random, 0, bound, time.Duration(k.random.Int64N(int64(bound))))
	}
	for len(k.offsets) < len(k.c.system.Nodes) {
		k.offsets = append(k.offsets, draw())
	}
	i := a.Node
	if it, ok := k.world.Lookup(a.Item); ok && (a.Kind == node.Deliver || a.Kind == node.Fire) {
		i = it.To
	} else if a.Kind != node.Command && a.Kind != node.Restart {
		return
	}
	if k.random.IntN(skewPeriod) == 0 {
		k.offsets[i] = draw()
	}
	a.Skew = k.offsets[i]
}

// timedSetup returns a system whose executions are timed from the first event. Every action of the
// setup has the mark, so that a minimized trace keeps it.
func timedSetup(s *node.System) *node.System {
	timed := *s
	timed.Setup = slices.Clone(s.Setup)
	for i := range timed.Setup {
		timed.Setup[i].Timed = true
	}
	return &timed
}
