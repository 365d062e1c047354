package sentset

import (
	"slices"
	"strconv"

	"molly/dedalus/datalog"
)

// Kind is the meaning of a [Tuple]. Certificates store it.
type Kind string

// The kinds of state. "The columns" are those of the tuple's relation.
const (
	Stored  Kind = "stored"  // the columns: an @next rule has derived the tuple
	Sent    Kind = "sent"    // the columns and the sender: the message was sent in some earlier round; see also parts.go
	Due     Kind = "due"     // the same, and the rounds until it arrives; 0 if it arrives now or is queued
	Copies  Kind = "copies"  // like Sent, and K: at least K copies are in flight or queued
	Time    Kind = "time"    // a location and T: its time is at least T
	Running Kind = "running" // a node: it was up in its previous round
	WasDown Kind = "down"    // a node: it was down in its previous round
	Uses    Kind = "uses"    // the columns and K: the input has occurred at least K times
	Faults  Kind = "faults"  // a location and K: the relation's fault has occurred there at least K times
	Outages Kind = "outages" // a node and K: it has gone down at least K times
	Origin  Kind = "origin"  // no node, and the image of time 0, from the second round on
	Ahead   Kind = "ahead"   // a node and K: its clock has shown at least the current time plus K
	Several Kind = "several" // like Sent: several copies may be on their way
	Behind  Kind = "behind"  // like Sent, and the columns of an earlier message, without its receiver
)

// The kinds of inputs.
const (
	Receives Kind = "receives" // like Sent
	Takes    Kind = "takes"    // the columns: a may fact, or an option of a may or fault rule
	Chooses  Kind = "chooses"  // the columns: an option of a choose rule
	Expires  Kind = "expires"  // the key of a timer
	IsDown   Kind = "is down"  // a node
	Pauses   Kind = "pauses"   // a node
	Crashes  Kind = "crashes"  // a node: it is in the relation crash
	Loses    Kind = "loses"    // a sender and a receiver
	Delays   Kind = "delays"   // a sender, a receiver and the rounds
	Drops    Kind = "drops"    // like Copies: fewer than K remain, if some can vanish
	Gains    Kind = "gains"    // like Ahead: the clock shows that now
	Remains  Kind = "remains"  // like Sent: a queue has another copy than the one that it delivers
)

// IsMessage reports whether a kind of state begins with the columns and the sender of a message.
func (k Kind) IsMessage() bool { return k == Sent || k == Due || k == Copies }

// Tuple names a bit of the state, or an input.
type Tuple struct {
	Kind     Kind
	Relation datalog.RelID // or NoRelation
	Args     []datalog.Value
}

// Key returns a string that identifies the tuple.
func (t Tuple) Key() string {
	key := strconv.AppendInt(append(make([]byte, 0, 64), t.Kind...), int64(t.Relation), 10)
	for _, v := range t.Args {
		if v.Type() == datalog.Text {
			key = strconv.AppendInt(append(key, '"'), int64(len(v.Text())), 10)
			key = append(append(key, ':'), v.Text()...)
		} else {
			key = strconv.AppendInt(append(key, ','), v.Number(), 10)
		}
	}
	return string(key)
}

// as returns a tuple of another kind, with some further columns.
func (t Tuple) as(kind Kind, numbers ...int) Tuple {
	t.Kind, t.Args = kind, slices.Clip(t.Args)
	for _, n := range numbers {
		t.Args = append(t.Args, datalog.Int(int64(n)))
	}
	return t
}

// about returns a tuple that has a location, and then some numbers.
func (m *Model) about(node int, kind Kind, numbers ...int) Tuple {
	return Tuple{Relation: datalog.NoRelation, Args: []datalog.Value{m.location(node)}}.as(kind, numbers...)
}

// Payload returns the columns of a message.
func (m *Model) Payload(t Tuple) []datalog.Value {
	return slices.Clip(t.Args[:m.Program.Relations[t.Relation].Arity()])
}

// Sender returns the sender of a message.
func (m *Model) Sender(t Tuple) datalog.Value { return t.Args[len(m.Payload(t))] }

// WellFormed reports whether a tuple can be added to the universe.
func (m *Model) WellFormed(t Tuple) bool {
	if len(t.Args) == 0 || t.Relation < datalog.NoRelation || int(t.Relation) >= len(m.Program.Relations) {
		return false
	}
	if int(t.Relation) >= m.sourceRelations && t.Kind != Behind && t.Kind != Origin { // other helpers have no state
		return false
	}
	var types []datalog.Type
	if t.Relation != datalog.NoRelation {
		types = m.Program.Relations[t.Relation].Types
	}
	has := func(more ...datalog.Type) bool {
		typed := func(v datalog.Value, t datalog.Type) bool { return v.Type() == t }
		return types != nil && slices.EqualFunc(t.Args, slices.Concat(types, more), typed)
	}
	switch t.Kind {
	case Stored:
		return has()
	case Behind:
		later, _ := m.Ordered(t.Relation)
		return has() && later != datalog.NoRelation
	case Origin:
		return m.Times != nil && t.Relation == m.Times.Origin && has()
	case Ahead:
		return m.Times != nil && len(t.Args) == 2
	case Sent:
		return types != nil && has(slices.Concat([]datalog.Type{datalog.Text}, m.TiedTypes(t.Relation))...) &&
			m.betweenNodes(t)
	case Several:
		return has(datalog.Text) && m.betweenNodes(t)
	case Due, Copies:
		return has(datalog.Text, datalog.Integer) && m.betweenNodes(t)
	case Time:
		return len(t.Args) == 2
	case Running, WasDown, Uses, Faults, Outages:
		return true // they are only looked up
	}
	return false
}

func (m *Model) betweenNodes(message Tuple) bool {
	return m.Node(message.Args[0]) < len(m.Nodes) && m.Node(m.Sender(message)) < len(m.Nodes)
}
