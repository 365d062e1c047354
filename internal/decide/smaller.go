package decide

import (
	"context"
	"slices"

	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/internal/proof/portfolio"
	"molly/verify"
	"molly/verify/prove"
)

// smallerPart divides the default effort. Among the other searches of [Decide], the scopes get no more than that.
const smallerPart = 2

// ProveSmaller searches the smaller instances of a spec whose proof has failed, as [Decide] does. They have the caps
// of that attempt too.
//
// The answer has their theorems, and has a verdict only if one of their runs is a counterexample of the spec.
func ProveSmaller(ctx context.Context, source *dedalus.Program, failed *prove.Result, progress func(string)) (*Answer, error) {
	o := failed.Options
	p := Problem{Program: source.Datalog(), Source: source, OpenEOT: true, OpenEFF: true, caps: o.Caps}
	p.Options = verify.Options{Spec: o.Spec, Nodes: o.Nodes, Outcomes: o.Outcomes, MaxFacts: o.MaxFacts}
	s := newScheduler(p)
	s.status.send = progress
	s.known.endAttempt(failed, failed)
	*s.attempts[wholeProof] = portfolio.Attempt{Outgrown: failed.Growing != nil, Growing: failed.Growing}

	work := workOf(DefaultEffort)
	counted := meter.Counting(ctx, &s.budget.spent)
	s.budget.shortened = work / smallerPart
	s.race(counted, work, smallerPlan)
	a, err := s.concludeBriefly(counted, work)
	if a.Verdict == nil {
		a.Theorems = slices.DeleteFunc(s.known.partTheorems(), func(t *Theorem) bool { return !t.Smaller })
		a.coverage.Closest, a.coverage.TooSmall = s.closest(ctx), s.known.onlyTooSmall()
	}
	return a, err
}
