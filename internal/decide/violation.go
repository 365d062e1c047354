package decide

import (
	"context"
	"slices"

	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/spec/obligation"
	"molly/verify"
	"molly/verify/prove"
)

// violation is a run that violates an invariant, or has an error such as an overflow.
//
// Every search passes each violation that it sees to [findings.pursue], even after its context has ended.
// Only a longer run that clears the violation removes it again, so no limit can turn it into a pass.
type violation struct {
	spec    failure.Spec
	faults  []failure.Fault
	final   bool            // no longer run can clear it
	verdict *verify.Verdict // nil if it comes from a random run
	// violated is nil until the ordinary evaluator has replayed a random run, or if the run has an error.
	violated []verify.Violation

	later obligation.Future // of the longest run that has it
	limit error             // ended the longer run before it could tell; nil if the violation is a counterexample
}

// certain reports whether the violation is known to be permanent. No other can contradict a proof.
func (v *violation) certain() bool { return v.final || v.later.Repeats }

// violationOf returns the first finding of a verdict.
func (s *setup) violationOf(v *verify.Verdict) *violation {
	found := v.Findings[0]
	final := slices.ContainsFunc(found.Violated, func(w verify.Violation) bool { return w.Final(s.bound[v]) })
	return &violation{spec: v.Spec, faults: found.Scenario, final: final, verdict: v, violated: found.Violated}
}

// pursue follows a violation beyond its EOT, and records it unless it clears. It fails like
// [obligation.Follow]. Both times of the result are 0 if the violation is final.
func (f *findings) pursue(ctx context.Context, v *violation) (later obligation.Future, err error) {
	if !v.final {
		later, err = f.problem.follow(ctx, v.spec, v.faults)
	}
	if later.Clears == 0 {
		if later.Lasts >= v.later.Lasts {
			v.later = later
		}
		v.limit = err
		f.violations = append(f.violations, v)
		if f.whole != nil {
			f.whole.adopt(ctx, &prove.Witness{Spec: v.spec, Scenario: v.faults}, verify.Symbolic)
		}
	}
	return later, err
}

// postpone records a violation that a limit has kept from being followed.
func (f *findings) postpone(v *violation, limit error) {
	v.limit = limit
	f.violations = append(f.violations, v)
}

// accept makes a lasting violation the counterexample.
func (f *findings) accept(ctx context.Context, v *violation) {
	worktrace.Report(ctx, worktrace.Refuted)
	if v.verdict == nil {
		f.simulated = v
		return
	}
	f.found = v.verdict
	f.noteFuture(v.later)
	f.limit = nil
	f.noProof = nil
}

// noteFuture records how long the violation of the counterexample lasts.
func (f *findings) noteFuture(later obligation.Future) {
	f.lasts = later.Lasts
	f.repeats = later.Repeats
}

// lastsUntil records that the counterexample has been followed until some time.
func (f *findings) lastsUntil(time int) { f.lasts = max(f.lasts, time) }

// dropLoop records that the counterexample no longer depends on a loop of inputs.
func (f *findings) dropLoop() { f.loops = false }

// resolve returns to the recorded violations of a search without an answer. The end of a turn can
// have interrupted their longer runs. Afterwards, there is a counterexample, or all that remain
// are unresolved.
func (s *scheduler) resolve(ctx context.Context) {
	if s.known.decided() || s.known.simulated != nil || s.known.violations == nil {
		return
	}
	ctx, cancel := meter.WithLimit(ctx, s.budget.effort/runsPart)
	defer cancel()
	ctx, end := worktrace.Begin(ctx, "longer runs")
	defer end()
	s.known.pursueAgain(ctx)
}

func (f *findings) pursueAgain(ctx context.Context) {
	recorded := f.violations
	f.violations = nil
	for _, v := range recorded {
		switch {
		case v.limit == nil:
			f.accept(ctx, v)
			return
		case TooLarge(v.limit): // more work would not help
			f.postpone(v, v.limit)
		default:
			if later, err := f.pursue(ctx, v); err == nil && later.Clears == 0 {
				f.accept(ctx, v)
				return
			}
		}
	}
}

// unresolvedVerdict reports the smallest violation whose longer run a limit has ended.
func (c *conclusion) unresolvedVerdict(ctx context.Context) (*verify.Verdict, error) {
	open := slices.MinFunc(c.known.violations, func(a, b *violation) int { return len(a.faults) - len(b.faults) })
	p, err := c.problem.Program.WithScenario(c.problem.Nodes, open.spec, open.faults)
	if err != nil {
		return nil, err
	}
	v := c.problem.newVerdict(ctx, verify.Unknown, open.spec, p)
	c.Unresolved = &prove.Witness{Spec: v.Spec, Scenario: failure.NewScenario(open.faults...)}
	// A size limit can prevent this run, which only adds the tuples.
	if run, _ := c.problem.replayOn(ctx, p, open.spec, open.faults); run != nil {
		c.Unresolved.Scenario = run.Findings[0].Scenario
		c.Unresolved.Violated = run.Findings[0].Violated
	}
	c.known.noteFuture(obligation.Future{Lasts: max(open.later.Lasts, open.spec.EOT)})
	c.known.stoppedBy(open.limit)
	v.Reason = (&UndecidedError{Time: c.known.lasts, Limit: open.limit}).Error()
	return v, nil
}
