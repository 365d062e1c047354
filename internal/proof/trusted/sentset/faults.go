package sentset

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
)

// This file covers the faults of nodes. A permanent crash needs no state: the node keeps running,
// nobody receives its messages, and each round can name it in the relation crash.

// tally counts conditions in unary. Element k is the condition that at least k of them hold.
type tally []circuit.Lit

func newTally(limit int) tally {
	return append(tally{circuit.True}, slices.Repeat(tally{circuit.False}, limit)...)
}

func (t tally) add(c *circuit.Circuit, event circuit.Lit) {
	for k := len(t) - 1; k > 0; k-- {
		t[k] = c.Or(t[k], c.And(t[k-1], event))
	}
}

// grant returns the condition that a request of a node is within the limit, and counts it.
func (b *builder) grant(t tally, request circuit.Lit, node int) circuit.Lit {
	granted := b.Circuit.And(request, t[len(t)-1].Not())
	t.add(b.Circuit, granted)
	if granted != circuit.False {
		b.sites[granted.Node()] = node
	}
	return granted
}

// spent returns the sum of the counters that all locations have for a kind of fault.
func (b *builder) spent(kind Kind, id datalog.RelID, limit int) tally {
	total := newTally(limit)
	for i, t := range b.m.Universe {
		if t.Kind == kind && t.Relation == id {
			total.add(b.Circuit, b.Latches[i].Lit)
		}
	}
	return total
}

// count adds some events to a counter of the state, which is a tuple without its last column.
func (b *builder) count(counter Tuple, limit int, events ...circuit.Lit) {
	t := newTally(limit)
	for k := 1; k <= limit; k++ {
		t[k] = b.get(counter.as(counter.Kind, k))
	}
	for _, event := range events {
		t.add(b.Circuit, event)
	}
	for k := 1; k <= limit; k++ {
		b.set(counter.as(counter.Kind, k), t[k])
	}
}

func (b *builder) isDown(node int) circuit.Lit {
	if node == len(b.m.Nodes) {
		return circuit.False
	}
	return b.env.Down[node]
}

// interruptNodes decides which nodes are down, paused or crashed.
func (b *builder) interruptNodes() {
	m, c, spec := b.m, b.Circuit, b.m.Spec
	outages, crashes := b.spent(Outages, datalog.NoRelation, spec.Restarts), newTally(spec.Crashes)
	for node, name := range m.Nodes {
		request := func(kind Kind, possible bool) circuit.Lit {
			if !possible {
				return circuit.False
			}
			return b.input(Input{Tuple: m.about(node, kind)})
		}
		canFail := spec.Crashes > 0 && spec.Crashable.Has(name)
		down := request(IsDown, m.canRestart(node))
		pauses := c.And(request(Pauses, m.paused != datalog.NoRelation && spec.Pausable.Has(name)), down.Not())
		b.listens = append(b.listens, c.And(down.Not(), pauses.Not()))
		b.give(m.paused, []datalog.Value{m.location(node)}, pauses)
		if m.Precision >= CountedRestarts {
			down = b.limitOutages(node, down, outages)
		}
		b.env.Down = append(b.env.Down, down)

		running := m.about(node, Running)
		b.env.Boots = append(b.env.Boots, b.get(running).Not())
		if m.Tracks(m.Program.Boot) || b.get(running) != circuit.False {
			b.set(running, down.Not())
			b.Started = c.And(b.Started, b.get(running))
		}
		if canFail && m.Tracks(m.Program.Crash) {
			b.announceCrash(node, b.grant(crashes, request(Crashes, true), nobody))
		}
	}
}

func (m *Model) canRestart(node int) bool {
	return node < len(m.Nodes) && m.Spec.Crashes > 0 && m.Spec.Restarts > 0 && m.Spec.Crashable.Has(m.Nodes[node])
}

// eraseEarly takes the volatile state from the next state of each node, under its condition. A run
// stays within a cap despite a larger write only if the node goes down before that takes effect. The
// outage erases the same state, so that run keeps its image.
func (b *builder) eraseEarly(erased []circuit.Lit) {
	volatile := func(t Tuple) bool { return t.Kind == Running || (t.Kind == Stored && !b.m.survives(t.Relation)) }
	for i, l := range b.Latches {
		if erased[l.Owner] != circuit.False && volatile(b.m.Universe[i]) {
			b.Latches[i].Next = b.Circuit.And(l.Next, erased[l.Owner].Not())
		}
	}
	for i, e := range b.Escapes {
		if erased[e.Owner] != circuit.False && volatile(e.Tuple) {
			b.Escapes[i].Lit = b.Circuit.And(e.Lit, erased[e.Owner].Not())
		}
	}
}

// limitOutages returns the condition that a node is down, if only some outages can begin.
func (b *builder) limitOutages(node int, request circuit.Lit, outages tally) circuit.Lit {
	c, wasDown := b.Circuit, b.m.about(node, WasDown)
	begins := b.grant(outages, c.And(request, b.get(wasDown).Not()), node)
	down := c.Or(begins, c.And(request, b.get(wasDown)))
	b.count(b.m.about(node, Outages), b.m.Spec.Restarts, begins)
	b.set(wasDown, down)
	return down
}

// announceCrash adds the tuples of crash. No tracked rule reads their time.
func (b *builder) announceCrash(node int, when circuit.Lit) {
	for observer := range b.m.Nodes {
		args := []datalog.Value{b.m.location(observer), b.m.location(node), datalog.Int(1)}
		b.env.Faults = append(b.env.Faults, eval.Conditional{Relation: b.m.Program.Crash, Args: args, Lit: when})
	}
}
