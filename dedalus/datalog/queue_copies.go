package datalog

import "molly/failure"

// On a reliable asynchronous network a queue keeps each copy of a message. Invariant: the sendings of a
// tuple by one node have different stamps, so they are different messages to all other rules of the queue.

// freshStamp is the stamp of a message that is sent now, on a reliable asynchronous network in a program
// for runs of any length. Rules use only the order of stamps. After each round, the caller must replace
// those in [Program.StampsOf] by smaller positive numbers in the same order.
const freshStamp = 1 << 20

// KeepsCopies reports whether the program has queues that keep each copy under a failure model.
func (p *Program) KeepsCopies(spec failure.Spec) bool {
	return p.Queues != nil && spec.Reliable && !p.rewritten.mergedCopies
}

// Stamps locates a message in a helper's tuple.
type Stamps struct {
	Sender  Value
	Message []Value
	Columns []int // of the stamps; nil if the tuple has none
}

// StampsOf returns the message and the stamps in a stored tuple. See [freshStamp].
func (p *Program) StampsOf(r RelID, args []Value) (s Stamps) {
	h := &p.Relations[r]
	if h.Envelope < 2 && h.Purpose != TransitHelper {
		return s
	}
	served, _ := p.Lookup(h.For)
	width, envelope := p.Relations[served].Arity(), len(args)-h.Envelope
	if h.Purpose == TransitHelper {
		s.Sender, envelope = args[0], 1+width
		s.Columns = []int{len(args) - 1}
	} else {
		s.Sender = args[envelope]
	}
	s.Message = args[envelope-width : envelope]
	if stamp := envelope + 1; stamp < len(args) && args[stamp].Number() > 0 {
		s.Columns = append(s.Columns, stamp)
	}
	return s
}

// keepsCopies reports whether the copies of a relation's messages stay apart. The result of an aggregate
// has no sending of its own, and so no stamp.
func (q *queueing) keepsCopies(b *inbox) bool { return q.copies && !b.gathered }

// preferDueCopies returns p.eligible(M) for a queue without an order of links. If a copy is due in the
// current pass, only such copies are eligible. Fairness then does not depend on which copy arrived first.
func (q *queueing) preferDueCopies(b *inbox) Literal {
	m, due := b.message(), q.marking(b, DueHelper)
	waits, eligible := holds(b.waiting, m...), holds(q.marking(b, EligibleHelper), m...)
	q.add(Deductive, eligible, waits, holds(due, m...))
	q.add(Deductive, eligible, waits, not(holds(due, enveloped(b.tuple, wildcardTerm)...)))
	return eligible
}
