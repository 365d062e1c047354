package workload

import (
	"slices"

	"molly/history"
)

// invokedIn returns a function that reports whether some operations need a kind of update.
func invokedIn(ops []history.Operation) func(f string) bool {
	return func(f string) bool {
		return slices.ContainsFunc(ops, func(op history.Operation) bool {
			return op.F == f || op.F == history.CAS // which needs the write
		})
	}
}

// Probe tries the wanted updates at one node after another, for up to Settle. It returns "" once a
// node has completed them all, and otherwise the furthest function that failed.
func (a Audit) Probe(wanted func(f string) bool) (stalled string) {
	if a.Workload.updates == nil {
		return ""
	}
	id, furthest, deadline := MaxID, 0, a.giveUp()
	a.retry(deadline, func() bool {
		last := a.Now() >= deadline
		return slices.ContainsFunc(a.Running(), func(node string) bool {
			id--
			for i, op := range a.Workload.updates(Value(id)) {
				if a.Stopped() || !wanted(op.F) || a.lacks(op.F) {
					continue
				}
				// The reply may be the first to show that the function is not supported.
				if a.Invoke([]Request{{node, op}})[0].Outcome == history.OK || a.lacks(op.F) {
					continue
				}
				if i >= furthest {
					furthest, stalled = i, op.F
				}
				return false
			}
			stalled = ""
			return true
		}) || last
	})
	return stalled
}

// Unanswered sends each kind of update in the history to all nodes. It returns the first kind that some
// nodes leave unanswered for all of Settle, and those nodes. A follower may refuse, so an error is an answer.
func (a Audit) Unanswered() (f string, silent []string) {
	if a.Workload.updates == nil {
		return "", nil
	}
	wanted, id := invokedIn(a.Operations()), MaxID/2 // below the values of Probe
	for i, op := range a.Workload.updates(Value(id)) {
		if !wanted(op.F) || a.lacks(op.F) {
			continue
		}
		silent = a.Running()
		deadline, repeated := a.giveUp(), false
		a.retry(deadline, func() bool {
			last := repeated && a.Now() >= deadline
			if repeated {
				a.BeginRound()
			}
			var requests []Request
			for _, node := range silent {
				id--
				requests = append(requests, Request{node, a.Workload.updates(Value(id))[i]})
			}
			silent, repeated = nil, true
			for n, response := range a.Invoke(requests) {
				if !response.Answered {
					silent = append(silent, requests[n].Node)
				}
			}
			return silent == nil || last
		})
		if silent != nil {
			return op.F, silent
		}
	}
	return "", nil
}
