package decide

import (
	"context"
	"errors"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/proof/portfolio"
	"molly/internal/spec/obstacle"
	"molly/verify/prove"
)

// prover is the search for a proof of the whole spec.
type prover struct {
	problem  *setup
	known    *findings
	recovery RecoverySearch
	smaller  *prove.Result // see [Options]
	recovers func()        // is called once the proof lacks only its recovery time

	cut         bool // the end of the effort has stopped it
	advancing   bool // until then, it was likely to finish
	recoveryCut bool // it had a proof by then, and lacked only the least recovery time
}

// SeededBy is [Options.Smaller] for the options of a proof. If only lemmas have proved the smaller instance in time, the
// other provers will hardly prove a larger one.
func SeededBy(o prove.Options, smaller *prove.Result) prove.Options {
	if smaller.ByLemmas() {
		o.Smaller, o.PreferLemmas = smaller, true
	}
	return o
}

// run attempts a proof for all bounds.
func (s *prover) run(ctx context.Context, attempt *portfolio.Attempt) {
	p := s.problem
	// A proof without a recovery time says nothing about a given EOT.
	o := prove.Options{Settle: p.settled, Eventually: p.OpenEOT, Caps: p.caps, Progress: s.observe, Attempt: attempt}
	var work meter.Work
	whole, _ := s.known.attemptProof(meter.Counting(ctx, &work), p.Program, SeededBy(o, s.smaller)) // it records a fatal error
	r := whole
	s.cut = errors.Is(context.Cause(ctx), meter.ErrExhausted)
	s.advancing = advances(attempt, work) || (s.known.safeSoFar && attempt.Prospect >= portfolio.Plausible)
	s.recoveryCut = r.Verdict == prove.Proved && s.cut
	if r.Verdict == prove.Proved && p.settled && p.everyEFF {
		// The bound of a transient relation leaves no time to react, so it must survive any crash.
		if strict, _ := s.known.attemptProof(ctx, p.safety(), prove.Options{Attempt: attempt}); strict.Verdict != prove.Proved {
			r = strict
		}
	}
	s.known.endAttempt(whole, r)
	switch {
	case s.known.decided(), r.Verdict == prove.Counterexample:
	case lacksRecovery(r) && s.known.simulated != nil && s.known.simulated.certain(): // see [findings.confirm]
	case ctx.Err() != nil && r.Verdict != prove.Proved:
	case r.Verdict == prove.Proved && !p.OpenEOT && p.Spec.EOT-r.Recovery < max(p.first.EFF, 1):
		s.known.lacksProof(obstacle.BeyondEOT.New())
	case r.Verdict == prove.Proved:
		s.known.offerProof(ctx, r)
	default:
		s.known.lacksProof(obstacle.SetOf(r.Obstacle).Proof)
		worktrace.Report(ctx, worktrace.GaveUp)
	}
}

// observe reports the parts of the proof that are finished.
func (s *prover) observe(step prove.Progress) {
	recovered := s.known.recovers
	s.known.noteProgress(step)
	if step.Proved && !recovered {
		s.recovers()
	}
}

func (f *findings) noteProgress(step prove.Progress) {
	f.safeSoFar = f.safeSoFar || step.Safe
	f.recovers = f.recovers || step.Proved
}

// endAttempt records the result of the attempt on the whole spec, and of the one that decides its never invariants.
func (f *findings) endAttempt(r, safe *prove.Result) {
	f.attempt, f.safeSoFar = r, false
	f.recovers = f.recovers && r.Verdict == prove.Proved // its validation can have withdrawn the proof
	f.proveSafe(safe)
	if r.OnlyProgress != nil && f.problem.OpenEOT {
		f.recoveryScope = f.problem.asked.state(progressOf(f.problem.Program, r.OnlyProgress))
	}
}

// noteWithdrawal keeps the request for a bug report, if the validation of any proof has made one.
func (f *findings) noteWithdrawal(r *prove.Result) {
	if why := obstacle.SetOf(r.Obstacle).Proof; why != nil && why.Kind == obstacle.Withdrawn {
		f.withdrawn = why
	}
	if f.whole != nil {
		f.whole.noteWithdrawal(r)
	}
}

// proveSafe records the never invariants that an attempt has proved, if any.
func (f *findings) proveSafe(r *prove.Result) {
	t := safetyOf(r)
	t.Proof.Options.Settle = false // only progress needs crashes to stop
	if t.Properties != nil && (f.safe == nil || len(t.Properties) > len(f.safe.Properties)) {
		f.safe = f.problem.asked.state(t)
	}
}

// offerProof records a proof, which counts once its claims have witnesses within a given bound.
func (f *findings) offerProof(ctx context.Context, r *prove.Result) {
	f.unwitnessed = r
	f.noProof = obstacle.ClaimBeyond.New()
	f.witnessClaims(ctx)
}

// seeksRecovery reports whether the spec is proved, and the search for its recovery time continues.
func (f *findings) seeksRecovery() bool { return f.recovers && f.attempt == nil }

// SearchingRecovery describes that phase.
const SearchingRecovery = "seeking the recovery time"

// outlasted reports whether a proof shows that the latest violation of a bounded search clears, later than
// it was followed.
func (f *findings) outlasted() bool {
	proved := f.recovers || f.proof != nil
	return proved && f.lasts > 0 && !f.repeats
}

// lacksRecovery reports whether a result is a proof with an unknown recovery time.
func lacksRecovery(r *prove.Result) bool { return r != nil && r.Recovery == prove.UnknownRecovery }

// recoveryTime returns that of the proof or, if it is unknown, the estimate of the bounded searches.
func (d *deepening) recoveryTime() int {
	if d.known.proof == nil || lacksRecovery(d.known.proof) {
		return d.slack
	}
	return d.known.proof.Recovery
}

// Refuted reports whether a proof attempt shows, within some effort, that no recovery time is enough.
func Refuted(ctx context.Context, p Problem, effort int) bool {
	ctx, cancel := meter.WithLimit(ctx, meter.Work(effort)*meter.Second)
	defer cancel()
	o := ProofOptions(p)
	o.Eventually = false
	r, _ := prove.Prove(ctx, p.Program, o) // an error leaves the verdict unknown
	return r.Verdict == prove.Counterexample
}

// proofOptions completes the options for the proof of a program with the failure model of the problem.
func (s *setup) proofOptions(p *datalog.Program, o prove.Options) prove.Options {
	spec := s.Spec
	if !s.OpenEFF {
		spec = EffectiveFor(p, spec)
	}
	spec.EOT, spec.EFF = 1, 0
	o.Spec, o.Nodes = spec, s.Nodes
	o.Outcomes, o.MaxFacts = s.Outcomes, s.MaxFacts
	o.NoSearch = true
	return o
}
