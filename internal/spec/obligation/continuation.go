package obligation

import (
	"context"
	"slices"

	"molly/circuit"
	"molly/datalog"
	"molly/eval"
	"molly/failure"
)

// Continuation is the run of a counterexample with more rounds, but no further faults or inputs.
type Continuation struct {
	*eval.Run
	Last int // the last time at which the run could end with a violated obligation

	runs       []*eval.Run                   // Run, and the failure-free run if the obligations refer to it
	violatedAt func(time int) []datalog.Fact // if the run ended then; without their times
}

// Clears returns the time from which the invariants hold, or 0. A violation can come and go, so they must
// hold throughout the second half of the run.
func (c Continuation) Clears() int {
	if c.Last > c.EOT()/2 {
		return 0
	}
	return c.Last + 1
}

// FirstFrom returns the first time from the given one at which the run could end with a violated
// obligation, or 0.
func (c Continuation) FirstFrom(time int) int {
	for ; time <= c.Last; time++ {
		if c.violatedAt(time) != nil {
			return time
		}
	}
	return 0
}

// Sustains reports whether the same obligation is violated at every time of a range.
func (c Continuation) Sustains(first, last int) bool {
	always := c.violatedAt(last)
	for time := first; time < last; time++ {
		now := c.violatedAt(time)
		always = slices.DeleteFunc(always, func(f datalog.Fact) bool {
			return !slices.ContainsFunc(now, func(g datalog.Fact) bool { return f.Compare(g) == 0 })
		})
	}
	return len(always) > 0
}

// Continue runs a counterexample under spec up to a later time. The evaluator must derive all relations
// in every round. onlyExpected is as in [Terms].
func Continue(
	ctx context.Context, ev *eval.Evaluator, spec failure.Spec, sc failure.Scenario, onlyExpected bool, until int,
) (Continuation, error) {
	longer := spec
	longer.EOT = until
	run, err := ev.Run(ctx, longer, sc)
	free := run // it is read only in the following cases
	if err == nil && (onlyExpected || ev.Program().JudgesPersistence()) {
		free, err = ev.Run(ctx, longer, nil)
	}
	if err != nil {
		return Continuation{}, err
	}
	constants := circuit.New()
	c := Continuation{Run: run, Last: until, violatedAt: func(time int) (list []datalog.Fact) {
		longer.EOT = time
		for _, o := range From(free, longer, onlyExpected).Of(run.Lineage, constants) {
			if o.Violated == circuit.True {
				list = append(list, datalog.Fact{Relation: o.Relation, Args: o.Args})
			}
		}
		return list
	}}
	c.runs = slices.Compact([]*eval.Run{run, free})
	for c.Last > spec.EOT && c.violatedAt(c.Last) == nil {
		c.Last--
	}
	return c, nil
}
