package decide

import (
	"context"

	"molly/internal/base/meter"
	"molly/internal/proof/portfolio"
	"molly/internal/spec/obstacle"
	"molly/verify/prove"
)

// noteUnfinished records the scope that a search attempts next, or nil if it has none.
func (f *findings) noteUnfinished(scope *Theorem, ofProgress bool) {
	if ofProgress {
		f.nextRecoveryScope = scope
	} else {
		f.nextScope = scope
	}
}

// judgedWork is the work after which a prover that shows no sign of success rarely has any.
const judgedWork = 5 * meter.Second

// advances reports whether an attempt that has had some work is likely to finish with more.
func advances(a *portfolio.Attempt, work meter.Work) bool {
	return a.Prospect >= portfolio.Promising || (a.Prospect == portfolio.Plausible && work < judgedWork)
}

func (f *findings) noteTooSmall(scope *Theorem) { f.tooSmall = scope }

// onlyTooSmall returns a proved scope that is too small to exercise some property, unless a larger one is proved.
func (f *findings) onlyTooSmall() *Theorem {
	if f.tooSmall == nil || f.scope != nil || f.recoveryScope != nil {
		return nil
	}
	return f.problem.asked.state(f.tooSmall)
}

// closest returns the unfinished proof that is most likely to succeed if it gets all the work, or nil if none is.
func (s *scheduler) closest(ctx context.Context) *Theorem {
	if t := s.unfinished(ctx); t != nil {
		return s.problem.asked.state(t)
	}
	return nil
}

func (s *scheduler) unfinished(ctx context.Context) *Theorem {
	known, whole := s.known, s.attempts[wholeProof]
	next := known.nextScope
	if known.safe != nil || next == nil {
		next = known.nextRecoveryScope
	}
	// A cap that even the failure-free run exceeds rarely gives a proof of progress.
	ofProgress := next == known.nextRecoveryScope || NeverNames(s.problem.Program) == nil
	if next != nil && ofProgress && next.Proof.Options.FailureFreeRounds(ctx, s.problem.Program) > 0 {
		next = nil
	}
	// The obstacle of the whole spec can be one of progress alone. That of safety then shows whether a scope can help.
	failed := known.attempt
	if !ofProgress && s.problem.mixed() {
		failed = known.safetyAttempt
	}
	if failed != nil && obstacle.SetOf(failed.Obstacle).RefusesTimes() {
		return nil
	}
	grows := whole.Outgrown || (next != nil && s.mayBeEndless())
	if !s.prover.cut || grows || known.attempt == nil {
		return next
	}
	if !s.prover.advancing {
		return next
	}
	asWritten := &Theorem{Proof: &prove.Result{Options: known.attempt.Options}}
	if s.problem.mixed() && known.safe == nil {
		asWritten.Goal = Safety
		asWritten.Properties, asWritten.Proof.Options.Settle = NeverNames(s.problem.Program), false
	}
	return asWritten
}
