package check

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strings"

	"molly/history"
)

// The kinds of anomalies that StaleRegisters tells apart.
const (
	StaleRead = "stale-read" // a read returns a value that its key had earlier
	Diverged  = "diverged"   // the final reads of a key are stale at some nodes
	LostWrite = "lost-write" // they are stale at all nodes
)

// StaleRegisters is Registers for a store whose reads may be stale. The updates must still be
// linearizable, and each read must return a value that its key had at some time before the read
// completed. The final reads, which are also in ops, must be current: otherwise a lost write would
// pass as a stale read.
func StaleRegisters(ops, final []history.Operation, accepted *Acceptance) (found *Anomaly, undecided error) {
	keys, byKey := groupByKey(ops)
	_, finalByKey := groupByKey(final)
	for _, key := range keys {
		r := staleRegister{key: key, ops: byKey[key], relaxed: relax(byKey[key])}
		a := r.check(finalByKey[key])
		if r.undecided != nil {
			undecided = r.undecided
			continue
		}
		if a != nil && !a.Transient {
			return a, nil
		}
		if a == nil || a.Kind != LostWrite { // which explains the old values better
			accepted.count(StaleRead, r.countStale(cmp.Or(accepted.Audited, math.MaxInt)))
		}
		// A lost write is worse than a replica that lags.
		if accepted.Filter(a) != nil && (found == nil || (found.Kind == Diverged && a.Kind == LostWrite)) {
			found = a
		}
	}
	if found != nil {
		return found, nil
	}
	return nil, undecided
}

// A staleRegister is the history of one key.
type staleRegister struct {
	key          string
	ops, relaxed []history.Operation
	undecided    error // of any call of allows, which voids the result of check
}

// allows reports whether the relaxed history stays linearizable with reads that must be current.
func (r *staleRegister) allows(current ...history.Operation) bool {
	ok, err := history.Register().Linearizable(slices.Concat(r.relaxed, current), r.key)
	r.undecided = cmp.Or(r.undecided, err)
	return ok || err != nil
}

func (r *staleRegister) check(final []history.Operation) *Anomaly {
	if r.allows(final...) {
		return nil
	}
	if !r.allows() {
		a := r.explain()
		a.Text += "\nstale reads do not explain it"
		return a
	}
	stale := slices.DeleteFunc(slices.Clone(final), func(read history.Operation) bool { return r.allows(read) })
	var a *Anomaly
	if len(stale) == 0 { // each is possible, but not all together
		a = r.explain(final...)
	} else {
		a = r.explain(stale[0])
	}
	var results []string
	for _, read := range final {
		results = append(results, fmt.Sprint(read.Client, " returns ", read.Output))
	}
	a.Kind, a.Text = Diverged, fmt.Sprintf("the nodes still disagree on key %s", r.key)
	if len(stale) == len(final) {
		a.Kind, a.Text = LostWrite, fmt.Sprintf("every final read of key %s lacks its last update", r.key)
	}
	a.Text += ": " + strings.Join(results, ", ")
	a.Key, a.Transient = r.key, true
	for _, read := range stale {
		a.Nodes = append(a.Nodes, read.Client)
	}
	return a
}

// explain returns the anomaly of a history that allows has rejected, with the original operations.
func (r *staleRegister) explain(current ...history.Operation) *Anomaly {
	a := nonlinearizable(slices.Concat(r.relaxed, current), r.key)
	for i, witness := range a.Ops {
		same := func(op history.Operation) bool { return op.Return == witness.Return }
		if witness.F == history.Read {
			a.Ops[i].Call = r.ops[slices.IndexFunc(r.ops, same)].Call
		}
	}
	return a
}

// relax returns a history that is linearizable if and only if ops would be with every read invoked
// at the beginning of time. So many concurrent reads would be too expensive to check, so it keeps
// only the first read of each value, and only from the first update that may have written it.
func relax(ops []history.Operation) (relaxed []history.Operation) {
	offered := map[history.Value]int{}             // the first Call of an update
	known := map[history.Value]history.Operation{} // the first operation to complete with it
	for _, op := range ops {
		value := ValueAfter(op)
		if op.F != history.Read && op.Outcome != history.Fail {
			offered[value] = cmp.Or(offered[value], op.Call)
		}
		if first, ok := known[value]; op.Outcome == history.OK && (!ok || op.Return < first.Return) {
			known[value] = op
		}
	}
	for _, op := range ops {
		if op.F != history.Read {
			relaxed = append(relaxed, op)
		} else if op.Output != history.Null && known[op.Output] == op {
			op.Call = min(op.Call, cmp.Or(offered[op.Output], op.Call))
			relaxed = append(relaxed, op)
		}
	}
	return relaxed
}

// countStale counts the reads up to a position that began after an acknowledged update had replaced
// their value. If there are none, it counts one if the key is not linearizable. That is a lower bound.
func (r *staleRegister) countStale(end int) (n int) {
	written := map[history.Value]int{} // the last Return of an update
	uncertain := map[history.Value]bool{}
	var updates []history.Operation // acknowledged
	for _, op := range r.ops {
		switch value := ValueAfter(op); {
		case op.F == history.Read:
		case op.Outcome == history.OK:
			written[value] = max(written[value], op.Return)
			updates = append(updates, op)
		case op.Outcome == history.Unknown:
			uncertain[value] = true
		}
	}
	for _, read := range r.ops {
		replaces := func(u history.Operation) bool { return u.Call > written[read.Output] && u.Return < read.Call }
		if read.F == history.Read && read.Outcome == history.OK && read.Call <= end &&
			!uncertain[read.Output] && slices.ContainsFunc(updates, replaces) {
			n++
		}
	}
	if n > 0 {
		return n
	}
	if ok, err := history.Register().Linearizable(r.ops, r.key); !ok && err == nil {
		return 1
	}
	return 0
}

// ValueAfter returns the value that an operation of a register leaves if it succeeds.
func ValueAfter(op history.Operation) history.Value {
	switch op.F {
	case history.Read:
		return op.Output
	case history.Write:
		return op.Input
	}
	return history.Value(Decode[[2]json.RawMessage](op.Input)[1])
}
