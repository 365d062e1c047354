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
// Only [findings.dismiss] removes it again, so no limit can turn it into a pass.
type violation struct {
	spec    failure.Spec
	faults  []failure.Fault
	final   bool            // no longer run can clear it
	verdict *verify.Verdict // nil if it comes from a random run
	// violated is nil until the ordinary evaluator has replayed a random run, or if the run has an error.
	violated []verify.Violation

	// unexamined is the run of another problem that this one comes from, until it has been replayed.
	unexamined *foreignRun
	// loop, if not zero, has inputs that may sustain the violation by repeating forever.
	loop        inputLoop
	needsInputs bool // it lasts only while inputs keep coming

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

// confirm completes the run of another problem with the result of its replay.
func (v *violation) confirm(replayed *violation) {
	replayed.loop = v.loop
	*v = *replayed
	v.limit = errUnexamined // until it has been followed
}

// pursue follows a violation beyond its EOT, and records it unless it clears. It fails like
// [obligation.Follow]. Both times of the result are 0 if the violation is final.
func (f *findings) pursue(ctx context.Context, v *violation) (later obligation.Future, err error) {
	if !v.final {
		later, err = f.problem.follow(ctx, v.spec, v.faults)
	}
	if later.Clears > 0 && v.loop.period > 0 {
		later, err = f.problem.followRun(ctx, Run{Spec: v.spec, Faults: v.faults, loop: v.loop})
		v.needsInputs = later.Clears == 0
	}
	if later.Clears > 0 {
		f.dismiss(v)
		return later, err
	}
	if later.Lasts >= v.later.Lasts {
		v.later = later
	}
	f.postpone(v, err)
	if f.whole != nil {
		run := &prove.Witness{Spec: v.spec, Scenario: v.faults}
		f.whole.adopt(ctx, &foreignRun{Witness: run, strategy: verify.Symbolic})
	}
	return later, err
}

// postpone records a violation, with the limit that has kept it from being followed, if any.
func (f *findings) postpone(v *violation, limit error) {
	v.limit = limit
	if !slices.Contains(f.violations, v) {
		f.violations = append(f.violations, v)
	}
}

// dismiss removes a recorded run. The caller must have a concrete run of the user's problem in
// which the violation is absent, or clears.
func (f *findings) dismiss(v *violation) {
	var others []*violation // nil if there are none
	for _, recorded := range f.violations {
		if recorded != v {
			others = append(others, recorded)
		}
	}
	f.violations = others
}

// accept makes a lasting violation the counterexample.
func (f *findings) accept(ctx context.Context, v *violation) {
	worktrace.Report(ctx, worktrace.Refuted)
	if v.verdict == nil {
		f.simulated = v
		return
	}
	f.found = v.verdict
	f.loops = v.needsInputs
	f.noteFuture(v.later)
	if f.loops { // the scenario has only the first inputs, so its own run recovers
		f.noteFuture(obligation.Future{})
	}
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

// pursueAgain ends with the first counterexample. The other violations stay recorded, in case a
// much longer run clears that one.
func (f *findings) pursueAgain(ctx context.Context) {
	for _, v := range slices.Clone(f.violations) {
		switch {
		case f.decided() || f.simulated != nil:
			return
		case v.limit == nil:
			f.accept(ctx, v)
		case TooLarge(v.limit): // more work would not help
		case v.unexamined != nil:
			f.examine(ctx, v)
		default:
			if later, err := f.pursue(ctx, v); err == nil && later.Clears == 0 {
				f.accept(ctx, v)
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
