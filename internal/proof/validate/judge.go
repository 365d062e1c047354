package validate

import (
	"cmp"
	"context"
	"fmt"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/spec/obligation"
	"molly/verify"
)

// run is a concrete run up to its EOT.
type run struct {
	obligation.Continuation
	subject obligation.Subject
	options verify.Options
	faults  []failure.Fault

	covered int // the last round that the claim covers
	settled int // the first time at which the run could end: its EFF, or its last crash
}

// evaluate runs some faults with the ordinary evaluator.
func (v *validation) evaluate(ctx context.Context, o verify.Options, faults []failure.Fault) (*run, error) {
	subject, err := v.replayer.SubjectOf(v.Program, o, faults)
	if err != nil {
		return nil, err
	}
	r := &run{subject: subject, options: o, faults: faults, settled: max(o.Spec.EFF, 1)}
	if r.Continuation, err = subject.Continue(ctx, o.Spec.EOT); err != nil {
		return nil, err
	}
	for _, crash := range subject.Scenario.Of(failure.Crash) {
		r.settled = max(r.settled, crash.Time)
	}
	r.covered = v.lastCovered(r)
	return r, nil
}

// examine judges a run in which a search has seen a violation. If the claim leaves it any time to recover, it
// follows that run.
func (v *validation) examine(ctx context.Context, o verify.Options, faults []failure.Fault) {
	// A limit must not discard a violation, and one run costs less than finding it did.
	r, err := v.evaluate(context.WithoutCancel(ctx), o, faults)
	if err != nil {
		v.Err = err
		return
	}
	v.judge(ctx, r)
	matters := v.Recovery != OnlySafety || !r.isCovered()
	if matters && !v.ended() && v.Waiting == nil && r.ViolatedAt(r.EOT()) {
		v.follow(ctx, r)
	}
}

// judge compares a run with the claim.
func (v *validation) judge(ctx context.Context, r *run) {
	found := &Violation{Spec: r.options.Spec, Faults: r.faults}
	if overflows := r.Overflows(); len(overflows) > 0 {
		// A cap often stands for a counter that is meant to grow, so an overflow beyond it is no finding.
		if r.isCovered() {
			v.Violation, v.Mismatch = found, r.mismatch("overflows or aborts", overflows[0].Time)
		}
		r.covered = min(r.covered, overflows[0].Time-1)
		return
	}
	if time := r.firstNever(); time > 0 {
		v.Violation = found
		if r.isCovered() {
			v.Mismatch = r.mismatch("violates a never rule", time)
		}
		return
	}
	if !v.hasRecoveryTime() || !r.isCovered() {
		return
	}
	if time := r.FirstFrom(max(r.Spec.EFF+v.Recovery, r.settled, v.EarliestEnd)); time > 0 {
		v.Mismatch = r.mismatch("has not recovered", time)
		v.follow(context.WithoutCancel(ctx), r)
	}
}

// follow continues a run that violates a progress property, and records it unless it recovers.
func (v *validation) follow(ctx context.Context, r *run) {
	ctx, cancel := withFollowingWork(ctx)
	defer cancel()
	later, err := obligation.Follow(ctx, r.subject)
	found := &Violation{Spec: r.options.Spec, Faults: r.faults}
	found.Spec.EOT = max(later.Lasts, later.Unsafe)
	switch {
	case err != nil:
		v.stop(ctx, err)
	case later.Clears > 0:
	case later.Unsafe > 0:
		v.Violation = found
	case later.Repeats && r.isCovered() && len(v.Caps) == 0: // under a cap, the longer run may exceed it
		found.LoopFrom, found.LoopTo = later.Steady, later.Steady+later.Period
		v.Violation, v.Mismatch = found, cmp.Or(v.Mismatch, r.mismatch("is stuck", later.Steady))
	default:
		v.Waiting = found
	}
}

// firstNever returns the first time with a tuple of never, or 0.
func (r *run) firstNever() int {
	never := r.Program().Never
	for time := 1; time <= r.EOT() && never != datalog.NoRelation; time++ {
		if len(r.At(never, time)) > 0 {
			return time
		}
	}
	return 0
}

func (r *run) mismatch(problem string, time int) error {
	faults := cmp.Or(failure.Names(r.faults), "no faults or inputs")
	return fmt.Errorf("the run with EFF %d and %s %s at time %d", r.Spec.EFF, faults, problem, time)
}
