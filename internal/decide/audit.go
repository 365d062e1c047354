package decide

import (
	"context"

	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/runs/random"
)

// audit checks certified bounds against long runs, which do not depend on the bounds that the search chose. A run
// that contradicts them becomes the counterexample. A proof has had the same runs in its validation.
func (s *scheduler) audit(ctx context.Context) {
	if !s.problem.OpenEOT || s.known.decided() || s.known.simulated != nil || !s.known.passes() {
		return
	}
	ctx, cancel := meter.WithLimit(ctx, random.AuditWork(s.budget.exact))
	defer cancel()
	ctx, end := worktrace.Begin(ctx, "audit")
	defer end()
	for _, horizon := range random.Horizons(s.problem.Program, max(s.problem.named, s.problem.first.EFF)) {
		spec := s.problem.boundsAt(horizon, s.deepening.slack)
		if s.known.exempts {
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
	run := &violation{spec: suspect.Spec, faults: suspect.Faults, final: suspect.Final}
	if later, err := f.pursue(ctx, run); err != nil || later.Clears > 0 {
		return false
	}
	f.accept(ctx, run)
	return true
}
