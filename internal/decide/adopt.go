package decide

import (
	"context"
	"errors"

	"molly/datalog"
	"molly/internal/spec/obstacle"
	"molly/verify"
	"molly/verify/prove"
)

// Many searches work on another problem than the user's: on some of its invariants, with lower constants, or
// without its given bound. Both ways to start one are in this file, and both send each violating run to
// [findings.adopt], which replays it on the user's problem. So the caller of such a search cannot lose a run.

// part returns the findings for a search of some invariants.
func (f *findings) part(program *datalog.Program) *findings {
	own := newFindings(f.problem.variant(program))
	own.whole = f
	return own
}

// attemptProof tries to prove a program under the failure model of the problem. It records the violating run or
// the fatal error of that attempt, even if a limit has ended it.
func (f *findings) attemptProof(ctx context.Context, p *datalog.Program, o prove.Options) (*prove.Result, error) {
	r, err := prove.Prove(ctx, p, f.problem.proofOptions(p, o))
	switch {
	case f.found != nil || f.err != nil: // another search has ended this one
	case errors.As(err, new(*verify.InternalError)):
		f.fail(err)
	case errors.As(err, new(*verify.ProgramError)):
		f.adoptError(ctx, r.Witness)
	case r.Verdict == prove.Counterexample:
		if f.adopt(ctx, r.Witness, verify.IC3) {
			f.withoutCircuit = r.Latches == 0
		}
	case r.Verdict == prove.Unknown && r.Witness != nil:
		f.adoptWaiting(ctx, r.Witness)
	}
	return r, err
}

// adoptError records the error of a run, if the real constants have it too and no given bound can exclude it.
func (f *findings) adoptError(ctx context.Context, w *prove.Witness) {
	if w == nil || !f.problem.OpenEOT || !f.problem.OpenEFF {
		return
	}
	if _, _, err := f.problem.judge(context.WithoutCancel(ctx), w.Spec, w.Scenario); fatal(err) {
		f.fail(f.problem.shrunkError(ctx, w, err))
	}
}

// adopt takes the counterexample of another problem, and reports whether it has become the answer. It does not if
// the real constants avoid it, if a given bound excludes it, or if it only ends too early.
func (f *findings) adopt(ctx context.Context, w *prove.Witness, by verify.Strategy) (accepted bool) {
	p := f.problem
	seen, err := f.replayOther(ctx, w, by)
	if err != nil {
		f.noProof = obstacle.OfLimit(err)
		return false
	}
	if seen == nil {
		if violated, _, _ := p.judge(context.WithoutCancel(ctx), w.Spec, w.Scenario); violated != nil {
			f.excludedByBound(w)
		}
		return false
	}
	later, err := f.pursue(ctx, seen)
	lasts := err == nil && later.Clears == 0
	stuck := !lasts && p.LoopSustains(ctx, w)
	switch {
	case f.decided(): // by another search, during the longer run
	case lasts, stuck && p.OpenEOT:
		f.accept(ctx, seen)
		f.loops = stuck
		return true
	case !p.OpenEOT:
		f.excludedByBound(w)
	default:
		f.noProof = obstacle.Postponed.New()
		f.refuted = true
	}
	return false
}

// adoptWaiting follows a run that had not recovered when a proof attempt gave up.
func (f *findings) adoptWaiting(ctx context.Context, w *prove.Witness) {
	if f.recovers || f.proof != nil {
		return // every run recovers, so this one is only slow
	}
	// The attempt can have waited for thousands of rounds, which a cause would have to explain. The run is
	// followed anyway, so it can end soon after its faults, unless its violation comes only later.
	short := *w
	lastFault := max(w.Spec.EFF, lastEvent(w.Scenario))
	short.Spec.EOT = min(w.Spec.EOT, lastFault+f.problem.within+2*modestRounds)
	seen, err := f.replayOther(ctx, &short, verify.IC3)
	if seen == nil && err == nil {
		seen, _ = f.replayOther(ctx, w, verify.IC3)
	}
	if seen == nil {
		return
	}
	if later, err := f.pursue(ctx, seen); err == nil && later.Clears == 0 && !f.decided() {
		f.accept(ctx, seen)
	}
}

// replayOther returns the violation of another problem's run within the given bound, or nil if it has none. If a
// limit prevents the replay, the violation stays recorded.
func (f *findings) replayOther(ctx context.Context, w *prove.Witness, by verify.Strategy) (*violation, error) {
	p, spec := f.problem, f.problem.Spec
	spec.CrashUntil = w.Spec.CrashUntil
	if p.OpenEOT {
		spec.EOT = max(w.Spec.EOT, spec.EFF)
	}
	if p.OpenEFF {
		spec.EFF = min(w.Spec.EFF, spec.EOT)
	}
	v, err := p.replay(ctx, spec, w.Scenario)
	if err != nil {
		f.postpone(&violation{spec: spec, faults: w.Scenario}, err)
	}
	if v == nil {
		return nil, err
	}
	v.Strategy = by
	return p.violationOf(v), nil
}

func (f *findings) excludedByBound(w *prove.Witness) {
	f.beyond = w
	f.noProof = obstacle.ViolationBeyond.New()
}
