package workload

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"molly/history"
	"molly/internal/code/live/check"
)

// Diagnose tells a stale read from a lost write. If an operation of lin-kv has missed a value, it
// reads the key again at every node, for up to Settle. If that does not bring the value back, it
// reads for as long again after a later write. It returns "" if it cannot decide.
func (a Audit) Diagnose(anomaly *check.Anomaly) string {
	if a.Workload.Name != linKV.Name {
		return ""
	}
	late, missed, ok := missedValue(anomaly.Ops, a.Operations())
	if !ok {
		return ""
	}
	old, _ := registerValues(late)
	if repeated(old, late.Key, a.Operations()) || repeated(missed, late.Key, a.Operations()) {
		return "" // a read does not show which of the writes it has found
	}
	stale := fmt.Sprintf("stale read: %s was not lost, because a later read returned it", missed)
	current := a.readAgain(late.Key, old)
	if !reappeared(missed, late, a.Operations()) {
		stale += " after another update"
	}
	written := lagging(current, old) && a.nudge(late.Key, missed)
	if written {
		current = a.readAgain(late.Key, old)
	}
	values := distinct(current)
	switch {
	case a.Stopped() || len(values) == 0:
		return ""
	case len(values) > 1:
		return a.describeDivergence(current, late.Client)
	case values[0] == old:
		absent := fmt.Sprintf("after %v without faults, the key is still %s instead of %s", a.Settle, old, missed)
		if !written {
			return "stale read or lost write: " + absent + ", and no later write succeeded"
		}
		return "lost write: " + absent + ", even after a write to another key"
	case reappeared(missed, late, a.Operations()):
		return stale
	}
	return ""
}

// repeated reports whether several updates may have changed a key to a value.
func repeated(value history.Value, key string, ops []history.Operation) bool {
	updates := 0
	for _, op := range ops {
		observed, left := registerValues(op)
		if op.Key == key && op.F != history.Read && op.Outcome != history.Fail && left == value && observed != value {
			updates++
		}
	}
	return updates > 1
}

func distinct(byNode map[string]history.Value) []history.Value {
	return slices.Compact(slices.Sorted(maps.Values(byNode)))
}

// lagging reports whether the nodes disagree, or still return the old value.
func lagging(current map[string]history.Value, old history.Value) bool {
	values := distinct(current)
	return len(values) > 1 || slices.Contains(values, old)
}

// reappeared reports whether an operation after late has found a value in the same key.
func reappeared(value history.Value, late history.Operation, ops []history.Operation) bool {
	return slices.ContainsFunc(ops, func(op history.Operation) bool {
		observed, _ := registerValues(op)
		return op.Key == late.Key && op.Outcome == history.OK && op.Call > late.Return && observed == value
	})
}

// describeDivergence lists the value at each node. stale is the node that has missed a value.
func (a Audit) describeDivergence(current map[string]history.Value, stale string) string {
	var parts []string
	for _, node := range slices.Sorted(maps.Keys(current)) {
		parts = append(parts, fmt.Sprint(node, " returns ", current[node]))
	}
	text := fmt.Sprintf("diverged: after %v without faults, %s", a.Settle, strings.Join(parts, ", "))
	if isolated(stale, a.Operations()) {
		text += "\n" + stale + " never served a value that the others had, so it may never have joined"
	}
	return text
}

// registerValues returns the value that an operation finds if it succeeds, and the one that it
// leaves. A write finds none.
func registerValues(op history.Operation) (observed, left history.Value) {
	switch op.F {
	case history.Read:
		return op.Output, op.Output
	case history.Write:
		return "", op.Input
	}
	pair := check.Decode[[2]json.RawMessage](op.Input)
	return history.Value(pair[0]), history.Value(pair[1])
}

// missedValue returns the last witness, if it has found an older value than an earlier witness had
// left, and that newer value.
func missedValue(witnesses, all []history.Operation) (late history.Operation, missed history.Value, ok bool) {
	done := slices.DeleteFunc(slices.Clone(witnesses), func(op history.Operation) bool { return op.Outcome != history.OK })
	if len(done) < 2 {
		return late, "", false
	}
	slices.SortFunc(done, func(a, b history.Operation) int { return a.Return - b.Return })
	late = done[len(done)-1]
	old, _ := registerValues(late)
	for _, earlier := range slices.Backward(done) {
		_, missed = registerValues(earlier)
		existed := old == history.Null || slices.ContainsFunc(all, func(op history.Operation) bool {
			_, left := registerValues(op)
			return op.Key == late.Key && op.F != history.Read && op.Outcome != history.Fail &&
				op.Call < earlier.Return && left == old
		})
		if earlier.Return < late.Call && missed != old && missed != history.Null && existed {
			return late, missed, true
		}
	}
	return late, "", false
}

// readAgain returns the value of a key at each node that answers, as soon as they agree on another
// value than the old one.
func (a Audit) readAgain(key string, old history.Value) (current map[string]history.Value) {
	var requests []Request
	for _, node := range a.Running() {
		requests = append(requests, Request{node, readOf(key)})
	}
	deadline := a.Now() + a.Settle
	a.retry(deadline, func() bool {
		last := a.Now() >= deadline
		current = map[string]history.Value{}
		a.BeginRound()
		for i, response := range a.Invoke(requests) {
			if response.Outcome == history.OK {
				current[requests[i].Node] = response.Output
			}
		}
		return last || (len(current) == len(requests) && !lagging(current, old))
	})
	return current
}

// nudge sends updates that cannot change a key, and reports whether one succeeded. They may repair a
// node, so they only serve to describe a violation.
func (a Audit) nudge(key string, missed history.Value) (written bool) {
	other := encode(0)
	if key == string(other) {
		other = encode(1)
	}
	if !slices.ContainsFunc(a.Operations(), func(op history.Operation) bool { return op.F == history.CAS }) {
		return a.writeAgain(other)
	}
	// A store with a log for each shard needs an update of the same key.
	same := Op{history.CAS, readOf(key).Key, encode([]json.RawMessage{[]byte(missed), []byte(missed)})}
	return a.writeAgain(other, same)
}

// writeAgain writes a key at each node, followed by other operations, and reports whether a write
// succeeded within Settle. A server may hold a write that it applies only with the next one, as a new
// Raft leader does if it commits no entry of its own term.
func (a Audit) writeAgain(key json.RawMessage, then ...Op) (written bool) {
	id, deadline := MaxID, a.giveUp()
	a.retry(deadline, func() bool {
		last := a.Now() >= deadline
		for _, node := range a.Running() {
			id--
			write := Op{history.Write, key, encode(Value(id))}
			if a.Invoke([]Request{{node, write}})[0].Outcome != history.OK {
				continue
			}
			written = true
			for _, op := range then {
				a.Invoke([]Request{{node, op}})
			}
		}
		return written || last
	})
	return written
}

// isolated reports whether no value has been seen both at a node and at another.
func isolated(node string, ops []history.Operation) bool {
	seen := map[bool]map[history.Value]bool{true: {}, false: {}} // by whether it was at the node
	for _, op := range ops {
		_, left := registerValues(op)
		if op.Outcome != history.OK || left == history.Null {
			continue
		}
		if seen[op.Client != node][left] {
			return false
		}
		seen[op.Client == node][left] = true
	}
	return true
}
