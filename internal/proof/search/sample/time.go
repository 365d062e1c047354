package sample

import (
	"molly/internal/proof/trusted/sentset"
)

// This file lets time pass in the runs of a timed system. A tick turns a tuple with a time into another, so the
// network remembers each such message as the tuple that it was at some tick.

// timeline has the ticks of all runs.
type timeline struct {
	older   []uint16 // by tuple: what a tick makes of it, or itself if the system has no such tuple
	stamped []uint16 // the messages that stay, and that have a time
	ticks   [Width]uint16
	carried []Lanes // by tuple: a buffer for [episode.postStamped]
}

// letter is a message, with the ticks of its run when it was that tuple.
type letter struct{ tuple, ticks uint16 }

func (t *timeline) prepare(m *sentset.Model, routes []route) {
	t.older, t.stamped, t.carried = make([]uint16, len(routes)), nil, make([]Lanes, len(routes))
	for i, tuple := range m.Universe[:len(routes)] {
		t.older[i] = uint16(i)
		if !routes[i].stays || !m.HasTimes(tuple) {
			continue
		}
		t.stamped = append(t.stamped, uint16(i))
		older, _ := m.AfterTick(tuple)
		if k, known := m.Index(older); known && k < len(routes) {
			t.older[i] = uint16(k)
		}
	}
}

// current returns the tuple that a message has become in a run.
func (t *timeline) current(l letter, lane int) uint16 {
	for ; l.ticks < t.ticks[lane] && t.older[l.tuple] != l.tuple; l.ticks++ {
		l.tuple = t.older[l.tuple]
	}
	return l.tuple
}

// changesWithTime reports whether a tuple changes even in a run that has come to rest.
func changesWithTime(m *sentset.Model, t sentset.Tuple) bool {
	return m.HasTimes(t) || t.Kind == sentset.Ahead || isAge(m, t)
}

func isAge(m *sentset.Model, t sentset.Tuple) bool {
	return t.Kind == sentset.Stored && m.Program.Relations[t.Relation].Purpose.OfTimer()
}

// ticking returns the runs in which time passes instead of a move. Each has its own pace, from one tick in 16
// steps to one in two.
func (a *adversary) ticking() (lanes Lanes) {
	if a.sampler.System.Tick == nil {
		return lanes
	}
	lanes = a.random.OneIn(2)
	for _, fast := range a.pace {
		lanes = lanes.And(fast.Or(a.random.OneIn(2)))
	}
	return lanes
}

// postStamped counts the ticks of a step, and posts the new messages with times. It precedes the step.
func (e *episode) postStamped(moving []Lanes, step int) {
	s := e.sampler
	n, inLockstep := &s.adversary.network, s.model.Timing.InLockstep()
	t, ticking := &n.timeline, e.ticking
	if inLockstep {
		ticking = moving[0]
	}
	for lane := range ticking.all() {
		t.ticks[lane]++
	}
	clear(t.carried)
	for _, i := range t.stamped {
		kept := i
		if inLockstep {
			kept = t.older[i]
		}
		t.carried[kept] = t.carried[kept].Or(e.tuples[i])
	}
	for _, i := range t.stamped {
		l := s.System.Latches[i]
		if sent := s.simulator.holds(l.Next).And(t.carried[i].Not()).And(moving[l.Owner]); sent.Any() {
			n.post(i, sent, step)
		}
	}
}

// addOlder extends the universe by what a tick makes of one of its tuples, if that tick is sure to occur. The
// runs would need a new system for each further tick.
func addOlder(m *sentset.Model, t sentset.Tuple) {
	older, remains := m.AfterTick(t)
	if remains && (m.Timing == sentset.Clocks || t.Kind == sentset.Sent) && len(m.Universe) <= maxTuples {
		m.Add(older)
	}
}
