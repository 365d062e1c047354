package provenance

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
)

// This file builds the graph nodes for message delivery.

// deliveries returns the fate of the message that a graph node is about.
func (b *builder) deliveries(n *Node) []failure.Delivery {
	return b.run.DeliveriesOf(n.From, datalog.Fact{Relation: n.Relation, Args: n.Args, Time: n.Time})
}

// arrival fills in the endpoints, arrival time and faults of a message node.
func (b *builder) arrival(n Node, from, to datalog.Value, at int) Node {
	n.From, n.To, n.At = from, to, at
	if from == to {
		return n
	}
	list := b.deliveries(&n)
	n.Fault = list[0].By
	if i := slices.IndexFunc(list, func(d failure.Delivery) bool { return d.Time == at }); i > 0 { // a duplicate
		n.Fault, n.Also = list[i].By, list[0].By
	} else if list[0].Taken.Kind == failure.Lose {
		n.Also = list[0].Taken
	}
	return n
}

// delivery adds a child to a Blocked node that explains why its message does not arrive at time
// then. It adds nothing if the message arrives.
func (b *builder) delivery(id NodeID, rule *datalog.Rule, vars []datalog.Value, from, to datalog.Value, then int) {
	sent := b.graph.Nodes[id].Time
	message := about(Lost, goalOf(rule.Head.Relation, sent, b.payload(rule, vars)))
	message.From, message.To = from, to
	if !b.isNode(from) || !b.isNode(to) {
		message.Kind = NoNode
		b.child(id, message)
		return
	}
	list := b.deliveries(&message)
	due := slices.IndexFunc(list, func(d failure.Delivery) bool { return d.Time == then })
	switch first := list[0]; {
	case first.Lost && first.Taken.Kind != failure.Outage:
		message.Fault = first.Taken
		b.child(id, message)
	case due < 0:
		message.Kind = OtherTime
		b.child(id, b.arrival(message, from, to, first.Time))
	case list[due].Lost:
		message.Fault, message.At = list[due].Taken, then
		b.child(id, message)
	}
}

// delivers reports whether a message arrives at the given time.
func (b *builder) delivers(from datalog.Value, sent datalog.Fact, at int) bool {
	return slices.ContainsFunc(b.run.DeliveriesOf(from, sent), func(d failure.Delivery) bool { return !d.Lost && d.Time == at })
}
