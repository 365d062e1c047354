package interleave

import (
	"slices"
)

// deadMessages lets the search drop the messages that can never have an effect again, such as the replies
// after a quorum. States that differ only in those then merge.
//
// A packet is inert in a local state if each outcome of receiving it is also one of receiving nothing. The
// search assumes that an inert packet is dead: that it is inert in all later states of its node.
//
// Invariant: if a packet is assumed to be dead in a state, it is inert there, and is assumed to be dead in each
// known successor. A successor that refutes the assumption withdraws it, and the search starts again.
//
// This needs an unordered network and a node whose messages all share one queue. A step that handles a dead
// message then receives no other.
type deadMessages struct {
	dead      map[uint64]bool // by local state and packet; false if it is known to be alive
	states    []deadState     // by local state
	edges     map[uint64]bool // between local states
	queues    []int           // by node: the queue of all its messages, unknown or several
	misjudged bool            // a configuration lacks a message that is alive
}

type deadState struct {
	assumed                  []int32 // the packets that were ever assumed to be dead
	successors, predecessors []int32
}

const (
	unknown = -1
	several = 0 // also for messages without a queue
)

func newDeadMessages(nodes int) deadMessages {
	return deadMessages{dead: map[uint64]bool{}, edges: map[uint64]bool{}, queues: slices.Repeat([]int{unknown}, nodes)}
}

func (d *deadMessages) size() int { return len(d.dead) + 2*len(d.edges) + 3*len(d.states) }

func (d *deadMessages) state(local int32) *deadState {
	for int(local) >= len(d.states) {
		d.states = append(d.states, deadState{})
	}
	return &d.states[local]
}

// mayReceive records the queue of a message for a node, or 0 if it has none.
func (s *Search) mayReceive(node, queue int) {
	switch known := &s.dead.queues[node]; {
	case *known == unknown:
		*known = queue
	case *known != queue && *known != several:
		*known, s.dead.misjudged = several, true
	}
}

// drops reports whether the dead messages of a local state are dropped.
func (s *Search) drops(local int32) bool {
	l := s.locals[local]
	return !s.Spec.FIFO && !s.CountsBacklog() && s.dead.queues[l.node] != several && l.sets != halted
}

// withoutDead returns an inbox without the messages that seem dead in a local state.
func (s *Search) withoutDead(local, inbox int32) int32 {
	if !s.drops(local) {
		return inbox
	}
	all := s.inboxes.items[inbox]
	alive := slices.DeleteFunc(slices.Clone(all), func(m letter) bool { return s.assumeDead(local, m.packet) })
	if len(alive) == len(all) {
		return inbox
	}
	return s.inbox(alive)
}

// assumeDead assumes that a packet is dead in a local state and its known successors, and reports whether that
// is consistent.
func (s *Search) assumeDead(local, packet int32) bool {
	d := &s.dead
	if dead, known := d.dead[pair(local, packet)]; known {
		return dead
	}
	var alive []int32
	for todo := []int32{local}; len(todo) > 0 && s.spend(edgeCost); todo = todo[1:] {
		at := todo[0]
		dead, known := d.dead[pair(at, packet)]
		if !known {
			dead = s.inert(at, packet)
			d.dead[pair(at, packet)] = dead
		}
		if !dead {
			alive = append(alive, at)
		} else if state := d.state(at); !known {
			state.assumed, todo = append(state.assumed, packet), append(todo, state.successors...)
		}
	}
	// Only new assumptions can lead to these states, so no configuration depends on them yet.
	for _, at := range alive {
		if at != local {
			d.revive(d.state(at).predecessors, packet)
		}
	}
	return d.dead[pair(local, packet)]
}

func (s *Search) inert(local, packet int32) bool {
	if s.locals[local].sets == halted {
		return true
	}
	idle, handling := s.outcomesOf(local, 0), s.outcomesOf(local, s.inputs.id([]int32{packet}))
	return !slices.ContainsFunc(handling, func(o outcome) bool { return !slices.Contains(idle, o) })
}

// revive withdraws the assumption that a packet is dead from some states and from those that lead to them.
func (d *deadMessages) revive(states []int32, packet int32) {
	for todo := slices.Clone(states); len(todo) > 0; todo = todo[1:] {
		if key := pair(todo[0], packet); d.dead[key] {
			d.dead[key], todo = false, append(todo, d.state(todo[0]).predecessors...)
		}
	}
}

// follows records a move between two local states, and extends the assumptions of the first to the second.
func (s *Search) follows(from, to int32) {
	d := &s.dead
	if from == to || !s.drops(from) || d.edges[pair(from, to)] {
		return
	}
	// The edge is added last, so that assumeDead withdraws no earlier assumption unnoticed.
	for i := 0; i < len(d.state(from).assumed); i++ {
		if packet := d.state(from).assumed[i]; d.dead[pair(from, packet)] && !s.assumeDead(to, packet) {
			d.revive([]int32{from}, packet)
			d.misjudged = true
		}
	}
	d.edges[pair(from, to)] = true
	d.state(from).successors = append(d.state(from).successors, to)
	d.state(to).predecessors = append(d.state(to).predecessors, from)
}
