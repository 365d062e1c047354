package warn

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/runs/random"
	"molly/internal/spec/clause"
	"molly/verify"
	"molly/verify/prove"
)

// A pass can hold only because some rule never fires. This file finds such rules. Random runs clear most of them,
// and a proof shows that no run satisfies the body of any other. If it has a counterexample instead, that
// run clears a further rule.

// deadRulesWork returns the work for that search. It rarely finishes for a large spec, so its share is then small.
func deadRulesWork(proof meter.Work) meter.Work {
	return max(min(meter.Second/20+2*proof, meter.Second/2-proof/2), proof/20)
}

// deadRules returns those of some clauses that fire in no run of any length, under the faults and caps of a proof.
// That has taken some work. If the search does not finish within its share, it returns none.
func deadRules(ctx context.Context, p *datalog.Program, open []*datalog.Rule, proof *prove.Result, work meter.Work) []*datalog.Rule {
	ctx, cancel := meter.WithLimit(ctx, deadRulesWork(work))
	defer cancel()
	ctx, end := worktrace.Begin(ctx, "dead rules")
	defer end()
	if proof.Invariant != nil && proof.Invariant.CapsUntilEFF { // it also covers runs beyond the caps
		proof = &prove.Result{Options: proof.Options}
		proof.Options.Caps = nil
	}
	open = unfired(ctx, p, proof.Options, open)
	for len(open) > 0 && ctx.Err() == nil {
		w, err := proof.Probe(ctx, clause.Forbidding(p, writtenRules(p, open)))
		if err != nil {
			break
		} else if w == nil {
			return open
		}
		before := len(open)
		if run := continued(ctx, p, proof.Options, w); run != nil {
			open = slices.DeleteFunc(open, firedIn(p)(run))
		}
		if len(open) == before {
			break
		}
	}
	return nil
}

// unfired returns the clauses that no random run fires.
func unfired(ctx context.Context, p *datalog.Program, o prove.Options, clauses []*datalog.Rule) []*datalog.Rule {
	return unseen(ctx, p, o, clauses, firedIn(p))
}

// continued returns a witness with one more round, or nil. A rule for the next round fires only if there is one.
func continued(ctx context.Context, p *datalog.Program, o prove.Options, w *prove.Witness) *eval.Lineage {
	subject, err := random.SubjectOf(p, verify.Options{Spec: w.Spec, Nodes: o.Nodes, MaxFacts: o.MaxFacts}, w.Scenario)
	if err != nil {
		return nil
	}
	run, err := subject.Continue(ctx, w.Spec.EOT+1)
	if err != nil {
		return nil
	}
	return run.Lineage
}

// firedIn returns the test whether a clause fires in a run. Rewriting a program for its faults keeps the numbers of
// its rules.
func firedIn(p *datalog.Program) func(*eval.Lineage) func(*datalog.Rule) bool {
	return func(run *eval.Lineage) func(*datalog.Rule) bool {
		fired, seen := map[datalog.Position]bool{}, make([]bool, len(p.Rules))
		for id := range eval.FiringID(run.Firings()) {
			if i := run.Firing(id).Rule; i < len(p.Rules) && !seen[i] {
				seen[i] = true
				fired[p.Rules[i].Pos] = fired[p.Rules[i].Pos] || clause.IsWritten(p, &p.Rules[i])
			}
		}
		return func(r *datalog.Rule) bool { return fired[r.Pos] }
	}
}

// writtenRules returns all rules of some clauses.
func writtenRules(p *datalog.Program, clauses []*datalog.Rule) (list []*datalog.Rule) {
	for i := range p.Rules {
		if r := &p.Rules[i]; hasClause(clauses, r) && clause.IsWritten(p, r) {
			list = append(list, r)
		}
	}
	return list
}

func hasClause(clauses []*datalog.Rule, r *datalog.Rule) bool {
	return slices.ContainsFunc(clauses, func(other *datalog.Rule) bool { return other.Pos == r.Pos })
}
