package workload

import (
	"slices"
	"strconv"

	"molly/history"
	"molly/internal/code/live/check"
	"molly/internal/code/live/option"
)

// Acceptable returns the kinds of anomalies after which the checker can still judge the rest of a history.
func (w *Workload) Acceptable() []string {
	switch {
	case w.Set:
		return []string{"duplicate-value", check.LostValue}
	case w.Name == linKV.Name:
		return []string{check.StaleRead, check.Diverged}
	case w.Name == kafka.Name:
		return []string{
			"duplicate-value", "nonmonotonic-send", "poll-skip", "uncommitted-offset",
			check.LostValue, check.LostCommit,
		}
	}
	return nil
}

// ValidateAccepted reports a kind that is not Acceptable.
func (w *Workload) ValidateAccepted(kinds []string) error {
	const flag = "accept-finding"
	_, transactional := w.calls["txn"]
	for _, kind := range kinds {
		switch acceptable := w.Acceptable(); {
		case transactional:
			return option.Errorf(flag, " does not apply to transactions: choose weaker --consistency-models, "+
				"such as serializable for stale reads")
		case acceptable == nil:
			return option.Errorf(flag, " does not apply to the workload %s, which would have nothing left to check",
				w.Name)
		case !slices.Contains(acceptable, kind):
			return option.Errorf(flag, " %s; %s cannot be checked past other findings",
				option.Unlisted(kind, acceptable), w.Name)
		case kind == check.Diverged && !slices.Contains(kinds, check.StaleRead):
			return option.Errorf(flag, " %s also needs %s, which a diverged node returns", kind, check.StaleRead)
		}
	}
	return nil
}

// Accepting returns the workload with a Check that passes over the accepted anomalies, and leaves
// their numbers in accepted.
func (w *Workload) Accepting(accepted *check.Acceptance) *Workload {
	lenient := *w
	lenient.Check = func(h History) (*check.Anomaly, error) {
		h.Accepted, accepted.Counts = accepted, nil
		return w.Check(h)
	}
	return &lenient
}

func checkRegisters(h History) (*check.Anomaly, error) {
	if h.Accepted.Has(check.StaleRead) {
		return check.StaleRegisters(h.Ops, h.Final, h.Accepted)
	}
	return check.Registers(h.Ops)
}

// RunAccepting is Run for a Workload from Accepting. It continues after an accepted failure to
// converge, and does not take a write for lost that the next update brings to light.
func (a Audit) RunAccepting(accepted *check.Acceptance) Verdict {
	for _, op := range a.Operations() {
		accepted.Audited = max(accepted.Audited, op.Call)
	}
	flushed := map[string]bool{} // by key
	for {
		v := a.Run()
		switch found := v.Anomaly; {
		case found == nil || !found.Transient || a.Stopped():
			return v
		case accepted.Has(found.Kind) && !accepted.Settled:
			accepted.Settled = true
		case accepted.Has(check.StaleRead) && !flushed[found.Key]:
			flushed[found.Key] = true
			if !a.flush(found) {
				v.Anomaly.Text += "\nno later write succeeded, so a node may still hold the update without applying it"
				return v
			}
		default:
			return v
		}
	}
}

// flush sends updates that change no key of the history, and reports whether a write succeeded. See
// writeAgain for the reason.
func (a Audit) flush(found *check.Anomaly) (written bool) {
	unused, hasCAS := 0, false
	for _, op := range a.Operations() {
		key, _ := strconv.Atoi(op.Key) // the keys of the workload are numbers
		unused = max(unused, key+1)
		hasCAS = hasCAS || op.F == history.CAS
	}
	id, deadline := MaxID, a.giveUp()
	a.retry(deadline, func() bool {
		last := a.Now() >= deadline
		for _, node := range a.Running() {
			id--
			write := Op{history.Write, encode(unused), encode(Value(id))}
			if a.Invoke([]Request{{node, write}})[0].Outcome != history.OK {
				continue
			}
			written = true
			if hasCAS && !a.lacks(history.CAS) {
				a.touch(node, found)
			}
			break
		}
		return written || last
	})
	return written
}

// touch sends a cas from the missed value to itself, which reaches the shard of its key.
func (a Audit) touch(node string, found *check.Anomaly) {
	for _, op := range slices.Backward(found.Ops) {
		if op.F != history.Read {
			missed := check.Decode[int](check.ValueAfter(op))
			a.Invoke([]Request{{node, Op{history.CAS, readOf(found.Key).Key, encode([]int{missed, missed})}}})
			return
		}
	}
}
