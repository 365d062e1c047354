package workload

import (
	"maps"
	"slices"

	"molly/history"
)

// spareKey is the first key of the final updates. Only Mix.Zeros gives it other operations.
const spareKey = "0"

// A Stall is a final update that has not completed.
type Stall struct {
	F   string // "" if all have completed
	Key string // "" if the failure is not specific to a key
}

// OnKey returns a phrase that names the key, with a leading space, or "".
func (s Stall) OnKey() string {
	if s.Key == "" {
		return ""
	}
	return " on key " + s.Key
}

func stallOf(f, key string) Stall {
	if key == spareKey {
		return Stall{F: f}
	}
	return Stall{f, key}
}

// invokedIn returns a function that reports whether some operations need a kind of update.
func invokedIn(ops []history.Operation) func(f string) bool {
	return func(f string) bool {
		return slices.ContainsFunc(ops, func(op history.Operation) bool {
			return op.F == f || op.F == history.CAS // which needs the write
		})
	}
}

// finalKeys returns the keys of the final updates: the spare key, and those that may be locked forever.
// Such a key has refused its last update, or has not answered the last update of some client. A client
// stands for its node, because a lock may be local.
func (w *Workload) finalKeys(ops []history.Operation) []string {
	type use struct{ client, key string }
	suspect, unanswered := map[string]bool{}, map[use]bool{}
	for _, op := range ops {
		access := w.Access(Op{op.F, []byte(op.Key), []byte(op.Input)}.String())
		refused := op.Outcome == history.Fail
		if access.ReadOnly || (refused && op.F == history.CAS) { // a mismatch is no sign of a lock
			continue
		}
		for _, key := range access.Keys {
			suspect[key] = refused
			if !refused {
				unanswered[use{op.Client, key}] = op.Outcome != history.OK
			}
		}
	}
	for u, open := range unanswered {
		suspect[u.key] = suspect[u.key] || open
	}
	maps.DeleteFunc(suspect, func(key string, is bool) bool { return !is || key == "" || key == spareKey })
	return append([]string{spareKey}, slices.Sorted(maps.Keys(suspect))...)
}

// update returns the final update with an index. It may depend on the results of the earlier ones.
func (a Audit) update(index int, key string, id int) Op {
	return a.Workload.updates(key, Value(id), a.Operations())[index]
}

// wantedUpdates returns the indices of the final updates that are wanted and not known to be unsupported.
func (a Audit) wantedUpdates(wanted func(f string) bool) (indices []int) {
	if a.Workload.updates == nil {
		return nil
	}
	for i, op := range a.Workload.updates(spareKey, 0, nil) {
		if wanted(op.F) && !a.lacks(op.F) {
			indices = append(indices, i)
		}
	}
	return indices
}

// Probe tries the wanted updates of each final key at one node after another, for up to Settle. If no
// node completes all those of a key, it returns the furthest that failed.
func (a Audit) Probe(wanted func(f string) bool) Stall {
	if a.Workload.updates == nil {
		return Stall{}
	}
	id := MaxID
	for _, key := range a.Workload.finalKeys(a.Operations()) {
		if f := a.probeKey(key, wanted, &id); f != "" {
			return stallOf(f, key)
		}
	}
	return Stall{}
}

// probeKey is Probe for one key. It takes its values from the IDs below id.
func (a Audit) probeKey(key string, wanted func(f string) bool, id *int) (stalled string) {
	furthest, deadline := 0, a.giveUp()
	a.retry(deadline, func() bool {
		last := a.Now() >= deadline
		return slices.ContainsFunc(a.Running(), func(node string) bool {
			*id--
			for _, i := range a.wantedUpdates(wanted) {
				op := a.update(i, key, *id)
				// The reply may be the first to show that the function is not supported.
				if a.Stopped() || a.Invoke([]Request{{node, op}})[0].Outcome == history.OK || a.lacks(op.F) {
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

// Unanswered sends each kind of update in the history to all nodes, for each final key. It returns the
// first update that some nodes leave unanswered for all of Settle, and those nodes. A follower may refuse,
// so an error is an answer.
func (a Audit) Unanswered() (update Stall, silent []string) {
	if a.Workload.updates == nil {
		return Stall{}, nil
	}
	wanted, id := invokedIn(a.Operations()), MaxID/2 // below the values of Probe
	for _, key := range a.Workload.finalKeys(a.Operations()) {
		for _, i := range a.wantedUpdates(wanted) {
			silent = a.silentNodes(func() Op {
				id--
				return a.update(i, key, id)
			})
			if silent != nil {
				return stallOf(a.update(i, key, id).F, key), silent
			}
		}
	}
	return Stall{}, nil
}

// silentNodes sends new updates to each node until it answers, and returns the nodes that never do.
func (a Audit) silentNodes(next func() Op) []string {
	silent, deadline, repeated := a.Running(), a.giveUp(), false
	a.retry(deadline, func() bool {
		last := repeated && a.Now() >= deadline
		if repeated {
			a.BeginRound()
		}
		var requests []Request
		for _, node := range silent {
			requests = append(requests, Request{node, next()})
		}
		silent, repeated = nil, true
		for n, response := range a.Invoke(requests) {
			if !response.Answered {
				silent = append(silent, requests[n].Node)
			}
		}
		return silent == nil || last
	})
	return silent
}
