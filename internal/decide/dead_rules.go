package decide

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/runs/random"
	"molly/internal/spec/clause"
	"molly/verify"
	"molly/verify/prove"
)

// A proof can hold only because some rule never fires. This file names such rules. Random runs clear most of them,
// and a second proof shows that no run satisfies the body of any other. If it has a counterexample instead, that
// run clears a further rule.

// deadRuleRuns limits the random runs for each length.
const deadRuleRuns = 32

// deadRulesWork returns the work for that search. It rarely finishes for a large spec, so its share is then small.
func deadRulesWork(proof meter.Work) meter.Work {
	return max(min(meter.Second/20+2*proof, meter.Second/2-proof/2), proof/20)
}

// DeadRules returns rules that fire in no run that a proof covers, although neither a constant nor the failure model
// disables them. The proof has taken some work. If the search does not finish within its share, it returns none.
func DeadRules(ctx context.Context, p *datalog.Program, proof *prove.Result, work meter.Work) []*datalog.Rule {
	ctx, cancel := meter.WithLimit(ctx, deadRulesWork(work))
	defer cancel()
	ctx, end := worktrace.Begin(ctx, "dead rules")
	defer end()
	o := proof.Options
	s := &deadRuleSearch{program: p}
	s.options = prove.Options{Spec: o.Spec, Nodes: o.Nodes, MaxFacts: o.MaxFacts, NoSearch: true}
	if !proof.Invariant.CapsUntilEFF { // otherwise the proof also covers runs beyond them
		s.options.Caps = o.Caps
	}
	s.open, _ = clause.Enabled(ctx, p, o.Spec) // an error leaves none
	s.sample(ctx)
	for len(s.open) > 0 && ctx.Err() == nil {
		r, _ := prove.Prove(ctx, s.forbidding(), s.options) // an error leaves the verdict unknown
		before := len(s.open)
		switch r.Verdict {
		case prove.Proved:
			return s.open
		case prove.Counterexample:
			s.replay(ctx, r.Witness)
		}
		if len(s.open) == before {
			break
		}
	}
	return nil
}

type deadRuleSearch struct {
	program *datalog.Program
	options prove.Options
	open    []*datalog.Rule // one of each clause that no run has fired
}

func (s *deadRuleSearch) bounded(spec failure.Spec) verify.Options {
	return verify.Options{Spec: spec, Nodes: s.options.Nodes, MaxFacts: s.options.MaxFacts}
}

func (s *deadRuleSearch) sample(ctx context.Context) {
	for _, horizon := range random.Horizons(s.program, 2*reactionRounds) {
		runs, err := random.New(ctx, s.program, s.bounded(s.options.Bounded(horizon+reactionRounds, horizon)), horizon)
		for i := 0; i < deadRuleRuns && len(s.open) > 0 && err == nil; i++ {
			var run random.Run
			if run, err = runs.Next(ctx); err == nil {
				s.clear(run.Lineage)
			}
		}
	}
}

func (s *deadRuleSearch) replay(ctx context.Context, w *prove.Witness) {
	subject, err := random.SubjectOf(s.program, s.bounded(w.Spec), w.Scenario)
	if err != nil {
		return
	}
	// A rule for the next round fires only if there is one, and a message may have to arrive.
	if run, err := subject.Continue(ctx, w.Spec.EOT+1); err == nil {
		s.clear(run.Lineage)
	}
}

// clear removes the clauses that fire in a run. Rewriting a program for its faults keeps the numbers of its rules.
func (s *deadRuleSearch) clear(run *eval.Lineage) {
	rules, fired := s.program.Rules, map[datalog.Position]bool{}
	seen := make([]bool, len(rules))
	for id := range eval.FiringID(run.Firings()) {
		if i := run.Firing(id).Rule; i < len(rules) && !seen[i] {
			seen[i] = true
			fired[rules[i].Pos] = fired[rules[i].Pos] || clause.IsWritten(s.program, &rules[i])
		}
	}
	s.open = slices.DeleteFunc(s.open, func(r *datalog.Rule) bool { return fired[r.Pos] })
}

// forbidding returns a program whose only invariant is that no open clause has its premises.
func (s *deadRuleSearch) forbidding() *datalog.Program {
	var bodies []*datalog.Rule
	for i := range s.program.Rules {
		r := &s.program.Rules[i]
		isOpen := slices.ContainsFunc(s.open, func(open *datalog.Rule) bool { return open.Pos == r.Pos })
		if isOpen && clause.IsWritten(s.program, r) {
			bodies = append(bodies, r)
		}
	}
	return clause.Forbidding(s.program, bodies)
}
