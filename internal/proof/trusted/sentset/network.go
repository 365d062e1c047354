package sentset

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
)

// This file defines the network. A message that was ever sent can be received in any later round, or
// never, which covers loss, delay, duplication and reordering. From the precision Punctual on, some
// messages are only due in one round instead, and then wait in their queue if they have one. The
// precision CountedCopies counts the messages instead (copies.go).

// consumes reports whether the messages of a relation are due once. A FIFO queue can hold several
// copies of a tuple, which only the timing AllTimers takes into account.
func (m *Model) consumes(message datalog.RelID) bool {
	if m.Precision == CountedCopies {
		return false
	}
	if m.queueOf[message] > 0 {
		return m.Precision == Consumed && (!m.Spec.FIFO || m.keepsOrder()) && m.Program.PartOf(message) == nil
	}
	return m.Precision >= Punctual && m.Program.PartOf(message) == nil
}

// remembers reports whether the state has all messages of a relation that were ever sent.
func (m *Model) remembers(message datalog.RelID) bool {
	isHeader := slices.ContainsFunc(m.Program.Parts, func(d datalog.Part) bool { return d.Header == message })
	return isHeader || !(m.consumes(message) || m.counts(message))
}

// receive gives each node its messages, and keeps those that remain.
func (b *builder) receive() {
	m, c := b.m, b.Circuit
	arrives := slices.Repeat([]circuit.Lit{circuit.False}, len(b.Latches))
	// busy has, by node and queue, the condition that an earlier input asks for one of its messages.
	busy := map[[2]int]circuit.Lit{}
	selects := func(latch int, message Tuple, pending circuit.Lit) circuit.Lit {
		node, queue := m.Node(message.Args[0]), m.queueOf[message.Relation]
		request := b.input(Input{Tuple: message.as(Receives), Message: latch, Queue: queue})
		taken, known := busy[[2]int{node, queue}]
		if !known {
			taken = b.listens[node].Not()
		}
		if queue > 0 {
			busy[[2]int{node, queue}] = c.Or(taken, request)
		}
		received := c.And(request, taken.Not(), b.Latches[latch].Lit)
		b.listMessage(message, request, received, pending)
		return received
	}
	var waiting []int
	for i, t := range m.Universe {
		present := b.Latches[i].Lit
		switch t.Kind {
		case Sent:
			b.set(t, present)
			if m.consumes(t.Relation) || m.counts(t.Relation) || m.Program.PartOf(t.Relation) != nil {
				continue
			}
			arrives[i] = selects(i, t, circuit.False)
		case Due:
			message, rounds := dueMessage(t)
			if rounds != 0 || !m.consumes(t.Relation) {
				b.set(message.as(Due, rounds-1), present)
				continue
			}
			if m.queueOf[t.Relation] > 0 {
				arrives[i], waiting = selects(i, message, present), append(waiting, i)
				continue
			}
			arrives[i] = present
			b.listMessage(message, circuit.False, present, present)
		case Copies:
			last := len(t.Args) - 1
			if t.Args[last].Number() != 1 || !m.counts(t.Relation) {
				continue
			}
			message := Tuple{Sent, t.Relation, t.Args[:last]}
			arrives[i] = selects(i, message, b.hasCopy(message))
			b.keepCopies(message, arrives[i])
		default:
			continue
		}
		b.give(t.Relation, m.Payload(t), arrives[i])
	}
	b.dequeue(waiting, arrives)
	b.receiveParts(arrives)
}

// dueMessage returns the message of a tuple of the kind Due, and the rounds until it arrives.
func dueMessage(t Tuple) (message Tuple, rounds int) {
	last := len(t.Args) - 1
	return Tuple{Sent, t.Relation, t.Args[:last]}, int(t.Args[last].Number())
}

// send adds a message to the network.
func (b *builder) send(message Tuple, when circuit.Lit) {
	m := b.m
	if !m.betweenNodes(message) {
		// It never arrives, but a part without a header is an error even so.
		if m.Program.PartOf(message.Relation) != nil {
			b.forbid(when)
		}
		return
	}
	b.sending = append(b.sending, conditional{message, when})
	if m.TiedTypes(message.Relation) != nil {
		return // see [builder.sendParts]
	}
	if m.remembers(message.Relation) {
		b.set(message, when)
	}
	if m.consumes(message.Relation) {
		b.transmit(message, when)
	}
	if m.counts(message.Relation) {
		b.addCopy(message, when)
	}
}

// link has the faults that a message can meet.
type link struct {
	Tuple       // of the kind Loses
	faulty bool // the faults of messages apply
	omits  bool // those include omissions
	mortal bool // the sender can crash, which loses its later messages
}

func (m *Model) linkOf(message Tuple) link {
	from, to := m.Sender(message), message.Args[0]
	l := link{Tuple: Tuple{Loses, datalog.NoRelation, []datalog.Value{from, to}}}
	l.faulty = from != to && m.Spec.Lossy.Has(from.Text(), to.Text())
	l.omits = l.faulty && !m.Spec.NoLoss
	l.mortal = from != to && m.Spec.Crashes > 0 && m.Spec.Crashable.Has(from.Text())
	return l
}

// transmit applies the faults of its link to a message. A crash of the sender counts as a loss.
func (b *builder) transmit(message Tuple, when circuit.Lit) {
	c, link := b.Circuit, b.m.linkOf(message)
	if link.mortal || link.omits {
		when = c.And(when, b.input(Input{Tuple: link.Tuple}).Not())
	}
	b.enqueue(message, when)
	if !link.faulty {
		b.set(message.as(Due, 0), when)
		return
	}
	delays := func(rounds int, late circuit.Lit) {
		b.set(message.as(Due, rounds), c.And(when, late))
		when = c.And(when, late.Not())
	}
	for rounds := 1; rounds <= b.m.Spec.Delay; rounds++ {
		delays(rounds, c.And(b.input(Input{Tuple: link.as(Delays, rounds)}), b.heldUp(message, rounds+1).Not()))
	}
	for rounds := b.m.Spec.Delay; rounds > 0; rounds-- {
		delays(rounds, b.heldUp(message, rounds))
	}
	b.set(message.as(Due, 0), when)
}
