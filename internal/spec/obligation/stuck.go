package obligation

import (
	"context"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/internal/spec/steady"
)

// Stuck returns the loop of a run whose violation never clears, according to [Follow]. The period
// is 0 if the run recovers, is irregular, or reaches a limit first.
func Stuck(ctx context.Context, s Subject) steady.Cycle {
	var longest steady.Runs
	s.observe = func(runs steady.Runs) { longest = runs }
	if later, err := Follow(ctx, s); err != nil || later.Lasts == 0 {
		return steady.Cycle{}
	}
	return longest.Loop(ctx)
}

// Settle follows a run until it has done all that it will, and returns that time. The returned run is twice as
// long, and has only the relations that can affect its obligations.
func Settle(ctx context.Context, s Subject) (_ Continuation, by int, err error) {
	later, err := Follow(ctx, s)
	if err != nil {
		return Continuation{}, 0, err
	}
	by = later.Steady + later.Period
	run, err := s.run(ctx, min(2*max(by, s.Spec.EOT), s.longest()))
	return run, by, err
}

// Unmet lists the obligations that a run violates, with the overdue tuples in place of their
// transient relation.
func (t Terms) Unmet(run *eval.Run) (list []datalog.Fact) {
	for _, o := range t.Of(run.Lineage, circuit.New()) {
		if o.Violated != circuit.True {
			continue
		}
		if transient := run.Program().TransientOf(o.Fact); transient != nil {
			list = append(list, run.Overdue(transient, t.EOT)...)
		} else {
			list = append(list, o.Fact)
		}
	}
	return list
}
