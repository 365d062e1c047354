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
	lenient.lags = accepted.Has(check.StaleRead)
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

// RunAccepting is Run for a Workload from Accepting. It continues after an accepted failure to converge.
func (a Audit) RunAccepting(accepted *check.Acceptance) Verdict {
	ops := a.Operations()
	for _, op := range ops {
		accepted.Audited = max(accepted.Audited, op.Call)
	}
	v := a.run(ops)
	if found := v.Anomaly; found != nil && found.Transient && accepted.Has(found.Kind) {
		accepted.Settled = true
		v = a.run(ops)
	}
	if v.Anomaly != nil && v.Anomaly.Kind == check.LostWrite && accepted.Has(check.StaleRead) {
		return a.classifyLoss(v, ops, accepted)
	}
	return v
}

// classifyLoss tells a lost write from one that the nodes hold without applying it; see writeAgain.
// It writes one unused key, which cannot restore a value that no node has. The nodes have stayed stale
// in either case, so the finding remains, but as check.Diverged if the value comes back.
func (a Audit) classifyLoss(v Verdict, ops []history.Operation, accepted *check.Acceptance) Verdict {
	unused := 0
	for _, op := range ops {
		key, _ := strconv.Atoi(op.Key) // the keys of the workload are numbers
		unused = max(unused, key+1)
	}
	if !a.writeAgain(encode(unused)) {
		v.Anomaly.Text += "\nno later write succeeded, so a node may still hold the update without applying it"
		return v
	}
	accepted.Settled = true
	switch after := a.run(ops); {
	case after.Anomaly != nil && after.Anomaly.Kind != check.Diverged:
		return after
	case after.Anomaly == nil && !after.passed(): // the value may not have been read
		return v
	case accepted.Has(check.Diverged):
		accepted.Filter(&check.Anomaly{Kind: check.Diverged}) // counts it
		return after
	}
	v.Anomaly.Kind = check.Diverged
	v.Anomaly.Text += "\nthe update was not lost: a node applied it after a write to another key"
	return v
}
