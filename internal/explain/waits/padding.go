package waits

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/facts"
)

// If a receiver counts three chunks and one is lost, a sender that skips its check K < 3 ends the wait with a
// fourth chunk. Such a rerun pads the count with a tuple that the protocol never has, and confirms nothing.

// pads reports whether a trial waives a comparison, and its rerun recovers by counting a number that the run
// without faults reaches the goal without.
func (q *inquiry) pads(t trial, run *eval.Run) bool {
	if t.lift.Nodes == nil || t.instances[0].Guard.Kind != datalog.Comparison {
		return false
	}
	h := q.historyOf(run)
	for _, count := range q.route(h, t.lift.Time) {
		numbers := countedNumbers(h, h.Find(count))
		if numbers == nil || q.faultless() == nil {
			continue
		}
		usual := q.numbersCountedWithoutFaults(count.Relation)
		if slices.ContainsFunc(numbers, func(n datalog.Value) bool { return !usual[n] }) && len(usual) > 0 {
			return true
		}
	}
	return false
}

// runWithoutFaults returns the longer run with only the inputs of the scenario, or nil if that is stuck too.
func (q *inquiry) runWithoutFaults() *facts.History {
	inputs := slices.DeleteFunc(slices.Clone(q.History.Run.Scenario), func(f failure.Fault) bool {
		return f.Kind != failure.Input
	})
	run, err := q.stuck.evaluator.Run(q.ctx, q.stuck.spec, inputs)
	if err != nil || !q.stuck.isHealthy(run) {
		return nil
	}
	return q.historyOf(run)
}

func (q *inquiry) numbersCountedWithoutFaults(count datalog.RelID) map[datalog.Value]bool {
	h, numbers := q.faultless(), map[datalog.Value]bool{}
	if int(count) >= len(h.Program.Relations) { // a helper of the waiver
		return nil
	}
	for time := 1; time <= h.Run.EOT(); time++ {
		tuples := h.Run.At(count, time)
		meter.Charge(q.ctx, lookupWork*meter.Work(len(tuples)))
		for _, n := range countedNumbers(h, tuples) {
			numbers[n] = true
		}
	}
	return numbers
}

// countedNumbers returns the integers over which some tuples count. Nodes and other names are never new.
func countedNumbers(h *facts.History, tuples []eval.FactID) (numbers []datalog.Value) {
	for _, f := range tuples {
		d := h.Derive(f)
		if d == nil || !d.Rule.Aggregates() || !facts.IsAdditive(d.Rule) {
			continue
		}
		for _, b := range d.Winners {
			for i, v := range b.Head().Args {
				if d.Rule.Head.Args[i].Aggregate == datalog.Count && v.Type() == datalog.Integer {
					numbers = append(numbers, v)
				}
			}
		}
	}
	return numbers
}
