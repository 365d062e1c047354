package sentset

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
)

// This file exposes the parts of a round that package limit needs for a proof of progress.

// Message has the conditions of one message in a round. A part travels with its header, and has none.
type Message struct {
	Tuple           // of the kind Sent
	From, To, Queue int

	Sends, Arrives circuit.Lit
	// Request is the input that lets the message arrive, or False if the state alone decides that.
	Request circuit.Lit
	// Pending means that the state shows a copy in flight or in a queue. It can be False despite one.
	// It assumes that the input Loses is true on the links from a crashed node.
	Pending circuit.Lit
}

// Timer has the conditions of one timer in a round.
type Timer struct {
	Node         int
	After, Every int // both are 0 if one of them is a variable
	// Armed means that the body of its rule holds. The input Expires stands for the right age.
	Armed, Expires circuit.Lit
}

// listMessage records a message that can be received.
func (b *builder) listMessage(message Tuple, request, arrives, pending circuit.Lit) {
	b.Messages = append(b.Messages, Message{
		Tuple: message, From: b.m.Owner(message), To: b.m.Node(message.Args[0]), Queue: b.m.queueOf[message.Relation],
		Sends: circuit.False, Arrives: arrives, Request: request, Pending: pending,
	})
}

// listDeliveries corrects the conditions of the consumed messages of queues, given their latches.
func (b *builder) listDeliveries(waiting []int, arrives []circuit.Lit) {
	for _, latch := range waiting {
		i := slices.IndexFunc(b.Messages, func(x Message) bool { return x.Pending == b.Latches[latch].Lit })
		b.Messages[i].Arrives = arrives[latch]
	}
}

// listSendings completes the messages, after the round has been evaluated.
func (b *builder) listSendings() {
	conditions := map[string][]circuit.Lit{}
	for _, s := range b.sending {
		key := s.Key()
		conditions[key] = append(conditions[key], s.lit)
	}
	for i, x := range b.Messages {
		b.Messages[i].Sends = b.Circuit.Or(conditions[x.Key()]...)
	}
}

// Timers lists the timers that can be armed.
func (s *System) Timers() (list []Timer) {
	for _, in := range s.Inputs {
		if in.Kind != Expires {
			continue
		}
		body := eval.Conditional{Relation: s.Model.optionsOf(in.Relation), Args: in.Args}
		durations := s.Model.timers[in.Relation]
		list = append(list, Timer{in.Node, durations.After, durations.Every, body.In(s.Tuples(body.Relation)), in.Lit})
	}
	return list
}

// EndsAtEFF reports whether an input is a fault that no round after EFF has. A crash and the losses
// that it causes last forever.
func (m *Model) EndsAtEFF(in Input) bool {
	if in.Kind == Takes {
		point := m.Program.Relations[in.Relation].Choice
		return point != nil && point.Fault.IsDeclared()
	}
	return slices.Contains([]Kind{IsDown, Pauses, Delays}, in.Kind)
}

// Horizon returns the time from which the tracked rules treat all rounds alike.
func (m *Model) Horizon() int { return m.horizon }

// durationsOf returns the timer of a timeout relation.
func durationsOf(timers []datalog.Timer, timeout datalog.RelID) (found datalog.Timer) {
	if i := slices.IndexFunc(timers, func(t datalog.Timer) bool { return t.Timeout == timeout }); i >= 0 {
		found = timers[i]
	}
	return found
}
