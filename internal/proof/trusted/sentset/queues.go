package sentset

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
)

// This file defines the queues of consumed messages. A tuple of the kind Due can stand for several copies of a
// message if it has an old time, or if the link is FIFO. An input then decides whether a copy remains after a
// receipt. So the image of a run has exactly the messages that wait in that run, and a queue that has one
// in the image delivers one in the run.
//
// The state has a part of the order of a FIFO link, and so excludes only receipts that the real queue excludes:
//
//   - Several(m) holds if a copy of m was sent while another was on its way.
//   - Behind(m, k) holds only if the oldest copy of m was sent after that of k, on the same link and for the
//     same queue. It ends when a copy of k is delivered, and if either message gets an old time.

func (m *Model) keepsOrder() bool { return m.Spec.FIFO && m.Timing == AllTimers }

func (m *Model) deliversPromptly() bool { return m.Precision == Consumed && m.Timing == AllTimers }

// untrackedRivals lists the other relations of the tracked queues, if those must deliver. A message keeps its
// queue busy even if no rule reads it.
func (m *Model) untrackedRivals() (list []datalog.RelID) {
	for _, q := range m.Program.Queues {
		if m.deliversPromptly() && slices.ContainsFunc(q.Relations, m.Tracks) {
			list = append(list, slices.DeleteFunc(slices.Clone(q.Relations), m.Tracks)...)
		}
	}
	return list
}

// dequeue delivers the consumed messages of queues, and keeps the others. It takes their latches, and the
// conditions that the inputs select them, which it replaces by those that they arrive.
func (b *builder) dequeue(waiting []int, arrives []circuit.Lit) {
	m, c := b.m, b.Circuit
	queueOf := func(i int) [2]int { return [2]int{m.Node(m.Universe[i].Args[0]), m.queueOf[m.Universe[i].Relation]} }
	eligible, served := map[int]circuit.Lit{}, map[[2]int][]circuit.Lit{}
	for _, i := range waiting {
		message, _ := dueMessage(m.Universe[i])
		blocked := b.isBehind(message)
		eligible[i], arrives[i] = c.And(b.Latches[i].Lit, blocked.Not()), c.And(arrives[i], blocked.Not())
		served[queueOf(i)] = append(served[queueOf(i)], arrives[i])
	}
	for _, i := range waiting {
		if m.deliversPromptly() { // if the inputs select no message, the queue takes its first
			busy := c.Or(served[queueOf(i)]...)
			arrives[i] = c.Or(arrives[i], c.And(eligible[i], busy.Not()))
			served[queueOf(i)] = []circuit.Lit{busy, eligible[i]}
		}
		b.deliver(m.Universe[i], b.Latches[i].Lit, arrives[i])
	}
	b.keepOrder(waiting, arrives)
	b.listDeliveries(waiting, arrives)
}

// deliver gives a waiting message to its node under a condition, and keeps any copy that remains.
func (b *builder) deliver(due Tuple, waits, arrives circuit.Lit) {
	m, c := b.m, b.Circuit
	message, _ := dueMessage(due)
	leaves, several := arrives, b.get(message.as(Several))
	if m.Times.IsOld(message.Relation, message.Args) {
		several = circuit.True
	}
	if several != circuit.False {
		leaves = c.And(leaves, c.And(several, b.input(Input{Tuple: message.as(Remains)})).Not())
	}
	b.queued[message.Key()] = c.And(waits, leaves.Not(), b.isDown(m.Node(message.Args[0])).Not())
	b.set(due, b.queued[message.Key()])
	b.give(message.Relation, m.Payload(message), arrives)
}

// declareOrders adds a relation for the tuples of the kind Behind, for each two relations of a queue.
// Certificates store its name.
func (m *Model) declareOrders() {
	p := m.Program
	m.orders = map[[2]datalog.RelID]datalog.RelID{}
	for _, q := range p.Queues {
		for _, later := range q.Relations {
			for _, earlier := range q.Relations {
				if !m.keepsOrder() || !m.consumes(later) {
					continue
				}
				first := slices.Concat(p.Relations[later].Types, []datalog.Type{datalog.Text})
				id := m.helper(later, datalog.TurnHelper, slices.Concat(first, p.Relations[earlier].Types[1:]))
				p.Relations[id].Name = "#" + p.Relations[later].Name + "#" + p.Relations[earlier].Name
				m.orders[[2]datalog.RelID{later, earlier}] = id
				m.linkColumns(id, 0, later, 0)
				m.linkColumns(id, len(first), earlier, 1)
			}
		}
	}
}

// Ordered returns the two relations whose messages the tuples of the kind Behind in a relation compare.
func (m *Model) Ordered(id datalog.RelID) (later, earlier datalog.RelID) {
	for pair, order := range m.orders {
		if order == id {
			return pair[0], pair[1]
		}
	}
	return datalog.NoRelation, datalog.NoRelation
}

// eachRival lists the other messages that can precede one, each with the tuple for that order.
func (b *builder) eachRival(message Tuple, yield func(earlier, behind Tuple)) {
	m := b.m
	for i := 0; i < len(b.Latches) && m.keepsOrder(); i++ {
		t := m.Universe[i]
		order, sameQueue := m.orders[[2]datalog.RelID{message.Relation, t.Relation}]
		if t.Kind != Due || !sameQueue || !m.sameLink(t, message) {
			continue
		}
		earlier, rounds := dueMessage(t)
		behind := Tuple{Behind, order, slices.Concat(message.Args, m.Payload(earlier)[1:])}
		if rounds == 0 && earlier.Key() != message.Key() && !m.Times.IsOld(order, behind.Args) {
			yield(earlier, behind)
		}
	}
}

func (m *Model) sameLink(a, b Tuple) bool {
	return a.Args[0] == b.Args[0] && m.Sender(a) == m.Sender(b)
}

func (b *builder) isBehind(message Tuple) circuit.Lit {
	blocked := circuit.False
	b.eachRival(message, func(_, behind Tuple) { blocked = b.Circuit.Or(blocked, b.get(behind)) })
	return blocked
}

// onItsWay returns the condition that a copy of a message from an earlier round is still waiting or in flight
// after this one.
func (b *builder) onItsWay(message Tuple) circuit.Lit {
	some, known := b.queued[message.Key()]
	if !known {
		some = circuit.False
	}
	for rounds := 1; rounds <= b.m.Spec.Delay; rounds++ {
		some = b.Circuit.Or(some, b.get(message.as(Due, rounds)))
	}
	return some
}

// keepOrder carries over the tuples of the kinds Several and Behind. An outage erases waiting messages, so it
// ends their order.
func (b *builder) keepOrder(waiting []int, arrives []circuit.Lit) {
	m, c := b.m, b.Circuit
	for i, t := range m.Universe {
		if t.Kind == Several {
			b.set(t, c.And(b.Latches[i].Lit, b.onItsWay(t.as(Sent))))
		}
	}
	for _, i := range waiting {
		message, _ := dueMessage(m.Universe[i])
		b.eachRival(message, func(earlier, behind Tuple) {
			latch, _ := m.Index(earlier.as(Due, 0))
			b.set(behind, c.And(b.get(behind), arrives[latch].Not(), b.isDown(m.Node(message.Args[0])).Not()))
		})
	}
}

// enqueue records the place of a message that is sent and not lost.
func (b *builder) enqueue(message Tuple, when circuit.Lit) {
	m, c := b.m, b.Circuit
	if !m.keepsOrder() || m.queueOf[message.Relation] == 0 {
		return
	}
	repeats := b.onItsWay(message)
	b.set(message.as(Several), c.And(when, repeats))
	b.eachRival(message, func(earlier, behind Tuple) {
		b.set(behind, c.And(when, repeats.Not(), b.onItsWay(earlier), b.isDown(m.Node(message.Args[0])).Not()))
	})
}

// heldUp returns the condition that an earlier message on a FIFO link delays a new one by at least some rounds.
func (b *builder) heldUp(message Tuple, delay int) circuit.Lit {
	m, held := b.m, circuit.False
	for i := 0; i < len(b.Latches) && m.keepsOrder(); i++ {
		if t := m.Universe[i]; t.Kind == Due && m.sameLink(t, message) {
			if _, rounds := dueMessage(t); rounds > delay {
				held = b.Circuit.Or(held, b.Latches[i].Lit)
			}
		}
	}
	return held
}
