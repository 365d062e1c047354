package live

import (
	"time"

	"molly/history"
	"molly/internal/code/live/check"
)

// stableLatencies measures how long values take to reach all nodes, as Jepsen's set-full checker
// does: from the first completion that shows a value to the last invocation of a read without it.
func (r *run) stableLatencies() (latencies []time.Duration) {
	if !r.workload.Set {
		return nil
	}
	type element struct {
		known           bool
		knownAt, absent time.Duration
		lastRead        int // the latest Complete event that had it
	}
	elements, inputs := map[history.Value]*element{}, ByID(r.trace.Inputs)
	var added []*element
	for i, e := range r.trace.Events {
		in := inputs[e.Input]
		if in == nil || in.Op == nil {
			continue
		}
		observe := func(x *element) {
			x.lastRead = i
			if !x.known {
				x.known, x.knownAt = true, e.At
			}
		}
		value, reads := history.Value(in.Op.Value), in.Op.F == history.Read
		switch {
		case e.Kind == Invoke && !reads && elements[value] == nil:
			elements[value] = &element{}
			added = append(added, elements[value])
		case e.Kind != Complete || e.Text != string(history.OK):
		case !reads:
			observe(elements[value])
		default:
			for _, v := range check.Elements(history.Value(e.Body)) {
				if x := elements[v]; x != nil {
					observe(x)
				}
			}
			for _, x := range added {
				if x.lastRead != i {
					x.absent = max(x.absent, r.trace.Events[e.Ref].At)
				}
			}
		}
	}
	for _, x := range added {
		if x.known {
			latencies = append(latencies, max(0, x.absent-x.knownAt))
		}
	}
	return latencies
}
