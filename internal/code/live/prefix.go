package live

import (
	"slices"
	"strconv"

	"molly/history"
	"molly/internal/code/live/check"
	"molly/internal/code/live/workload"
)

// WithoutUnused returns the trace without the inputs that had not begun when the run ended, or nil if
// there are none.
func (t *Trace) WithoutUnused() *Trace {
	occurred, used := t.Occurred(), *t
	used.Inputs = slices.DeleteFunc(slices.Clone(t.Inputs), func(in Input) bool { return !occurred[in.ID] })
	if len(used.Inputs) == len(t.Inputs) {
		return nil
	}
	used.Rates = nil
	return &used
}

// Prefix returns the run as it was when its last witness completed, with the violation that the
// workload's checker finds in that history. It returns nil if no input would be removed, or if there is
// no such violation: the order of two transactions, for example, may show only in a later read.
func (t *Trace) Prefix() *Trace {
	end := t.LastWitness() + 1
	prefix := &Trace{
		Config: t.Config, Expected: t.Expected, Inputs: t.Leading(), Events: t.Events[:end:end], IsPrefix: true,
	}
	if len(prefix.Inputs) == len(t.Inputs) || len(t.Violation.Witnesses) == 0 {
		return nil
	}
	w := workload.Find(t.Config.Workload)
	ops, invocations, ok := prefix.history(w)
	if !ok || w.Check == nil {
		return nil
	}
	accepted := &check.Acceptance{Kinds: t.Config.Accept}
	w = w.Accepting(accepted)
	anomaly, _ := w.Check(workload.History{Ops: ops, Models: t.Config.Models()}) // undecided is no violation
	if anomaly == nil || anomaly.Legal {
		return nil
	}
	prefix.Violation = prefix.violationOf(anomaly, invocations)
	prefix.Accepted = t.Config.CountAccepted(accepted.Counts)
	prefix.scheduled = t.scheduled[:min(end, len(t.scheduled))]
	sendFollows := slices.ContainsFunc(t.Events[end:], func(e Event) bool { return e.Kind == Send })
	prefix.Truncated = t.Truncated && !sendFollows
	return prefix
}

// history rebuilds the operations of a trace without final reads, and returns their Invoke events by
// Operation.Call.
func (t *Trace) history(w *workload.Workload) (ops []history.Operation, invocations map[int]int, ok bool) {
	var h history.History
	var received []history.Operation
	inputs, invocations := ByID(t.Inputs), map[int]int{}
	for i, e := range t.Events {
		if e.Kind != Invoke && e.Kind != Complete {
			continue
		}
		in := inputs[e.Input]
		if in == nil {
			return nil, nil, false
		}
		actor := e.Node
		if w.Sessions {
			actor = clientName(in.Client)
		}
		event := history.Event{Type: history.Type(e.Text), ID: strconv.Itoa(in.ID), Value: e.Body}
		if e.Kind == Invoke {
			op, _ := w.Request(*in.Op, actor, received)
			if op.String() != e.Text { // another release has recorded it
				return nil, nil, false
			}
			event.Type, event.F, event.Key, event.Value = history.Invoke, op.F, op.KeyName(), op.Value
		}
		op, err := h.Add(actor, event)
		if err != nil {
			return nil, nil, false
		}
		if e.Kind == Invoke {
			invocations[op.Call] = i
		} else if !e.ReplyLost {
			received = append(received, op)
		}
	}
	return h.Operations(), invocations, true
}
