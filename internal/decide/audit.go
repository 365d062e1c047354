package decide

import (
	"context"
	"fmt"

	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/random"
	"molly/verify"
)

// audit checks a pass against long runs, which do not depend on the bounds that the search chose. A run that
// contradicts certified bounds becomes the counterexample. One that contradicts the proof is an error in Molly.
func (s *scheduler) audit(ctx context.Context) {
	refuted := s.known.found != nil || s.known.simulated != nil || s.known.err != nil
	holds := s.known.proof != nil || s.known.passes()
	if !s.problem.OpenEOT || refuted || !holds {
		return
	}
	ctx, cancel := meter.WithLimit(ctx, random.AuditWork(s.budget.exact))
	defer cancel()
	ctx, end := worktrace.Begin(ctx, "audit")
	defer end()
	// The first runs have early faults, and the others also have faults after the timers have expired.
	horizons := []int{max(s.problem.named, s.problem.first.EFF) + reactionRounds}
	if s.problem.reach > horizons[0] {
		horizons = append(horizons, s.problem.reach+reactionRounds)
	}
	for _, horizon := range horizons {
		spec := s.problem.boundsAt(horizon, s.deepening.recoveryTime())
		if s.known.exempts && s.known.proof == nil {
			s.auditTransients(ctx, spec, horizon)
		}
		for suspect := range random.Audit(ctx, s.problem.Program, s.problem.options(spec), horizon) {
			if s.known.simulated != nil || s.known.confirm(ctx, suspect) {
				return
			}
		}
	}
}

// auditTransients judges the failure-free run under a later EFF, which adds no fault to it.
func (s *scheduler) auditTransients(ctx context.Context, spec failure.Spec, horizon int) {
	spec.EFF = horizon
	if suspect, _ := random.Outlast(ctx, s.problem.Program, s.problem.options(spec), nil, 1); suspect != nil { // an error leaves no pass
		s.known.confirm(ctx, *suspect)
	}
}

// confirm reports whether a run overturns the pass, and records that.
func (f *findings) confirm(ctx context.Context, suspect random.Suspect) bool {
	// A late violation alone does not contradict an unknown recovery time.
	if f.proof != nil && (suspect.Final || !lacksRecovery(f.proof)) {
		text := fmt.Sprintf("the run of %v under %v contradicts the proof", failure.Names(suspect.Faults), suspect.Spec)
		f.err = &verify.InternalError{Text: text}
		return true
	}
	run := &violation{spec: suspect.Spec, faults: suspect.Faults, final: suspect.Final}
	later, err := f.pursue(ctx, run)
	if err != nil || later.Clears > 0 || (f.proof != nil && !run.certain()) {
		return false
	}
	f.accept(ctx, run)
	f.proof = nil
	return true
}
