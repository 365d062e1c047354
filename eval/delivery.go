package eval

import (
	"slices"

	"molly/datalog"
	"molly/failure"
)

// Deliveries returns whether and when a message and its duplicate, if any, arrive. A message whose
// sender or receiver is not a node is lost without a fault.
func (r *Run) Deliveries(m Message) []failure.Delivery {
	if !r.isNode(m.From) || !r.isNode(m.To) {
		return []failure.Delivery{{Time: m.Sent + 1, Lost: true}}
	}
	return r.Scenario.Deliveries(r.Spec, m.From.Text(), m.To.Text(), m.Sent)
}

func (r *Run) isNode(v datalog.Value) bool {
	return v.Type() == datalog.Text && slices.Contains(r.Nodes(), v.Text())
}
