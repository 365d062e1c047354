package decide

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/verify"
)

// Runs that must stay within tight bounds rarely reach a deep violation. Runs of any length find it at once, and it
// often fits the bounds after it has been shortened.

// longerEffort is that of the runs without bounds.
const longerEffort = 2

// borrowRun searches for a violation of never without the given bounds, and accepts it if they admit it.
func (s *scheduler) borrowRun(ctx context.Context) (found bool) {
	given := s.problem.asked
	open := given.unbounded(NeverNames(given.Program))
	open.Spec.CrashUntil = 0
	a, err := Decide(ctx, open, OnlyRuns(longerEffort))
	if err != nil || a.Verdict.Kind != verify.Counterexample || s.known.simulated != nil {
		return false
	}
	faults := a.Verdict.Findings[0].Scenario
	prepared, err := s.problem.prepare(given.Spec, faults)
	if err != nil || prepared.scenario.Admissible(prepared.spec, given.Nodes) != nil {
		return false
	}
	violated, final, _ := s.problem.judge(ctx, given.Spec, faults) // an error leaves the run to the other searches
	if !final {
		return false
	}
	run := &violation{spec: given.Spec, faults: faults, violated: violated, final: true}
	s.known.postpone(run, nil)
	s.known.accept(ctx, run)
	return true
}

// borrows reports whether [scheduler.borrowRun] applies.
func (s *setup) borrows() bool {
	sends := slices.ContainsFunc(s.Program.Rules, func(r datalog.Rule) bool { return r.Timing == datalog.Asynchronous })
	return sends && NeverNames(s.Program) != nil && !s.IsOpen() && s.drawsRuns() && s.Spec.EFF > 1
}

// unbounded returns the search for violations of some invariants, without bounds. No names stand for all.
func (p Problem) unbounded(names []string) Problem {
	alone := Problem{OpenEOT: true, OpenEFF: true, onlyViolations: true}
	alone.Program, _ = p.Program.Select(names...) // the names are its own
	alone.Options = verify.Options{Spec: p.Spec, Nodes: p.Nodes, Outcomes: p.Outcomes, MaxFacts: p.MaxFacts, Seed: p.Seed}
	alone.Spec.EOT, alone.Spec.EFF, alone.Spec.Inputs = 1, 0, nil
	return alone
}
