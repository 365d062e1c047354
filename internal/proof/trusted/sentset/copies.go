package sentset

import (
	"molly/dedalus/datalog"
	"molly/eval/circuit"
)

// This file defines the network of the precision CountedCopies. The state counts the copies of each
// message that were sent and not yet received, whether they are in flight or wait for a queue or for
// the end of a pause. A node can receive a counted copy in any round, or never, which covers delay,
// reordering and loss.
//
// A count above ExactCopies is saturated. It never falls again, so the message can then be received
// any number of times, as at the precision EverSent. That keeps the system finite.
//
// Safety needs only that no count is too low. For progress, each run also has an image in which a
// count is exact unless it is saturated, its link can omit messages, or its sender has crashed.

// counts reports whether the state counts the copies of a relation's messages. A part travels with
// its header.
func (m *Model) counts(message datalog.RelID) bool {
	return m.Precision == CountedCopies && m.Program.PartOf(message) == nil
}

func (b *builder) atLeast(copies int, message Tuple) circuit.Lit {
	return b.get(message.as(Copies, copies))
}

// keepCopies carries over the copies of a message that the round neither receives nor drops.
func (b *builder) keepCopies(message Tuple, received circuit.Lit) {
	c, many := b.Circuit, b.m.ExactCopies+1
	left := newTally(many)
	left[many] = b.atLeast(many, message)
	vanishes, dropped := b.canVanish(message, received), circuit.False
	for k := 1; k < many; k++ {
		stays := c.Or(b.atLeast(k+1, message), c.And(b.atLeast(k, message), received.Not()))
		if c.And(vanishes, stays) != circuit.False {
			dropped = c.Or(dropped, c.And(vanishes, b.input(Input{Tuple: message.as(Drops, k)})))
		}
		left[k] = c.Or(left[many], c.And(stays, dropped.Not()))
	}
	for k := 1; k <= many; k++ {
		b.set(message.as(Copies, k), left[k])
	}
	b.copiesLeft[message.Key()] = left
}

// canVanish returns the condition that copies of a message can disappear without a receipt of their
// own. They merge with one that is received, or an outage erases them.
func (b *builder) canVanish(message Tuple, received circuit.Lit) circuit.Lit {
	m := b.m
	causes := []circuit.Lit{b.isDown(m.Node(message.Args[0]))}
	if m.queueOf[message.Relation] == 0 || !m.Program.KeepsCopies(m.Spec) {
		causes = append(causes, received)
	}
	if m.Spec.PausesHoldMessages() {
		causes = append(causes, b.isDown(m.Owner(message)))
	}
	return b.Circuit.Or(causes...)
}

// addCopy counts a sending. All rules that send a message in one round send the same copy.
func (b *builder) addCopy(message Tuple, when circuit.Lit) {
	left, known := b.copiesLeft[message.Key()]
	if !known { // the universe lacks its first copy
		left = newTally(1)
	}
	for k := 1; k < len(left); k++ {
		b.set(message.as(Copies, k), b.Circuit.And(when, left[k-1]))
	}
}

// hasCopy returns the condition that a count is exact and positive. The input Loses, which has no
// other effect at this precision, means that the sender has crashed.
func (b *builder) hasCopy(message Tuple) circuit.Lit {
	link := b.m.linkOf(message)
	if link.omits {
		return circuit.False
	}
	exact := b.atLeast(b.m.ExactCopies+1, message).Not()
	if link.mortal {
		exact = b.Circuit.And(exact, b.input(Input{Tuple: link.Tuple}).Not())
	}
	return b.Circuit.And(exact, b.atLeast(1, message))
}
