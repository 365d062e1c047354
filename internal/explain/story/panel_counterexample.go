package story

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/facts"
)

// isRefuted reports whether the counterexample of the verdict misses this goal, and not another property.
func (s *Story) isRefuted() bool {
	v := s.Outcome.Verdict
	if v == nil || v.Counterexample == nil {
		return false
	}
	wait, ends := s.Index.EndedWait(s.Outcome.Tuples[0])
	if !ends {
		return v.Lacks(s.Outcome.Tuples)
	}
	isViolated := func(q datalog.Property) bool {
		return q.Transient != nil && q.Transient.Relation == wait.Relation && q.Has(v.Violated.Args)
	}
	_, lasts := v.Counterexample.Find(wait.Relation, v.Counterexample.EOT(), wait.Args)
	program := v.Counterexample.Program()
	isOfWait := v.Violated.Relation == wait.Relation ||
		(v.Violated.Relation == program.Post && slices.ContainsFunc(program.Invariants(), isViolated))
	return lasts && isOfWait
}

// refutingPanel shows how far the counterexample follows the first panel, and what it lacks at its end.
func refutingPanel(ctx context.Context, v *Verdict, first *Panel) *Panel {
	run := v.Counterexample
	b := newBuilder(ctx, run, run.Deliveries)
	b.ofGoal = true
	p := &Panel{Story: b.story, Refutes: true, reached: run.EOT()}
	p.Outcome, p.Violated = &Outcome{}, Claim{Fact: v.Violated, Holds: true}
	p.addTwins(first, func(*Step) bool { return true })
	p.addFaults(first)
	p.arrange()
	for _, c := range first.Goal() {
		end := Claim{Fact: facts.At(c.Fact, run.EOT()), Holds: !c.Holds}
		if p.isOfNode(end) && b.Has(end.Fact) == end.Holds {
			p.Stated = append(p.Stated, end)
		}
	}
	return p
}
