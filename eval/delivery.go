package eval

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
)

// Deliveries returns whether and when a message and its duplicate, if any, arrive. A message whose
// sender or receiver is not a node is lost without a fault.
func (r *Run) Deliveries(m Message) []failure.Delivery {
	if !r.isNode(m.From) || !r.isNode(m.To) {
		return []failure.Delivery{{Time: m.Sent + 1, Lost: true}}
	}
	if r.sendTimes == nil {
		return r.Scenario.Deliveries(r.Spec, m.From.Text(), m.To.Text(), m.Sent)
	}
	name := r.carrier(m)
	return r.Scenario.AsyncDeliveries(r.Spec, failure.Sending{
		Message: name, From: m.From.Text(), To: m.To.Text(), Time: m.Sent, Times: r.sendTimes[name],
		Holds: r.linkHolds[[2]datalog.Value{m.From, m.To}],
	})
}

// DeliveriesOf is [Run.Deliveries] for a tuple that is, or would be, sent at its time.
func (r *Run) DeliveriesOf(from datalog.Value, sent datalog.Fact) []failure.Delivery {
	return r.Deliveries(Message{Relation: sent.Relation, From: from, To: sent.Args[0], Sent: sent.Time, Args: sent.Args})
}

func (r *Run) isNode(v datalog.Value) bool {
	return v.Type() == datalog.Text && slices.Contains(r.Nodes(), v.Text())
}
