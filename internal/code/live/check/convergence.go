package check

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"molly/history"
)

// LostValue is the kind of anomaly whose first witness added a value that some final read lacks.
const LostValue = "lost-value"

// Set checks a grow-only set. Reads may only return values that were added, each once, and every
// final read must have every acknowledged value. The Client of an operation names its replica. A
// value that no final read has is exempt if its replica crashed, that is, has no final read.
func Set(ops, final []history.Operation, accepted *Acceptance) *Anomaly {
	added := map[history.Value]history.Operation{}
	for _, op := range ops {
		if _, again := added[op.Input]; !again && op.F != history.Read && op.Outcome != history.Fail {
			added[op.Input] = op
		}
	}
	lastRead := map[history.Value]int{} // by value: the Return of the latest read that had it
	for _, op := range ops {
		if op.F != history.Read || op.Outcome != history.OK {
			continue
		}
		for _, v := range Elements(op.Output) {
			add, ok := added[v]
			if !ok || add.Call > op.Return {
				text := fmt.Sprintf("%s read %s, which had not been added", op.Client, v)
				return anomaly("unexpected-value", withMismatch(text, v, slices.Sorted(maps.Keys(added))...), op)
			}
			if lastRead[add.Input] == op.Return {
				a := anomaly("duplicate-value", fmt.Sprintf("a read at %s has %s twice", op.Client, v), add, op)
				if accepted.Filter(a) != nil {
					return a
				}
			}
			lastRead[add.Input] = op.Return
		}
	}
	has := map[string]map[history.Value]bool{}
	for _, read := range final {
		has[read.Client] = map[history.Value]bool{}
		for _, v := range Elements(read.Output) {
			has[read.Client][v] = true
		}
	}
	var tally losses
	lost := map[history.Value]bool{} // by acknowledged value, which several operations can add
	for _, op := range ops {
		if op.F == history.Read || op.Outcome != history.OK || lost[op.Input] {
			continue
		}
		lost[op.Input] = false
		var missing []string
		witnesses := []history.Operation{op}
		for _, read := range final {
			if !has[read.Client][op.Input] {
				missing, witnesses = append(missing, read.Client), append(witnesses, read)
			}
		}
		if len(missing) > 0 && (has[op.Client] != nil || len(missing) < len(final)) {
			a := anomaly(LostValue, fmt.Sprintf("%s acknowledged %s, but it is missing from %s",
				op.Client, op.Input, strings.Join(missing, ", ")), witnesses...)
			a.Nodes, a.Transient = missing, true
			lost[op.Input] = true
			tally.add(a)
		}
	}
	tally.acknowledged = len(lost)
	return accepted.Filter(tally.anomaly())
}

// Counter checks that each final read is the sum of the acknowledged deltas and a subset of the
// indefinite ones. Deltas acknowledged by a crashed replica (see Set) are indefinite.
func Counter(ops, final []history.Operation) (a *Anomaly) {
	sum, extras, low, high := 0, []int{0}, 0, 0
	for _, op := range ops {
		if op.F == history.Read || op.Outcome == history.Fail {
			continue
		}
		delta := Decode[int](op.Input)
		low, high = low+min(0, delta), high+max(0, delta)
		sameReplica := func(read history.Operation) bool { return read.Client == op.Client }
		if op.Outcome == history.OK && slices.ContainsFunc(final, sameReplica) {
			sum += delta
			continue
		}
		for _, x := range extras {
			extras = append(extras, x+delta)
		}
		slices.Sort(extras)
		extras = slices.Compact(extras)
	}
	for _, read := range final {
		if !slices.Contains(extras, Decode[int](read.Output)-sum) {
			text := fmt.Sprintf("%s read %s, but the acknowledged deltas sum to %d",
				read.Client, read.Output, sum)
			if len(extras) > 1 {
				text += " and no subset of the indefinite ones makes up the difference"
			}
			a = cmp.Or(a, &Anomaly{Kind: "wrong-count", Text: text, Transient: true})
			if n := Decode[int](read.Output); n < low || n > high {
				a.Transient = false // no lagging replica has such a value
			}
			a.Nodes, a.Ops = append(a.Nodes, read.Client), append(a.Ops, read)
		}
	}
	return a
}
