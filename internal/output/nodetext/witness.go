package nodetext

import (
	"fmt"
	"slices"
	"strings"

	"molly/history"
	"molly/node"
	"molly/node/trace"
)

const maxWitness = 8

// Witness lists the latest operations on the key of the operation that ends a trace, with the
// events that invoke and complete them.
func Witness(t *trace.Trace) string {
	var h history.History
	var last history.Operation
	events := []int{0} // by position in the history
	for _, r := range t.Records {
		if r.Do == node.Restart {
			h.Restart(r.Node)
		}
		for _, reported := range r.Ops {
			events = append(events, r.N)
			if op, err := h.Add(r.Node, reported); err == nil && op.Return > 0 {
				last = op
			}
		}
	}
	ops := slices.DeleteFunc(slices.Clone(h.Operations()), func(op history.Operation) bool {
		return op.Key != last.Key || op.Outcome == history.Fail || (op.F == history.Read && op.Outcome != history.OK)
	})
	var b strings.Builder
	for i, op := range ops {
		switch {
		case i < len(ops)-maxWitness && op.Call != last.Call:
		case op.Return == 0:
			fmt.Fprintf(&b, "  from event %d: %v\n", events[op.Call], op)
		default:
			fmt.Fprintf(&b, "  events %d to %d: %v\n", events[op.Call], events[op.Return], op)
		}
	}
	return b.String()
}
