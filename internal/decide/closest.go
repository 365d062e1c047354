package decide

import (
	"context"

	"molly/internal/portfolio"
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

// closest returns the unfinished proof that is most likely to succeed if it gets all the work, or nil.
func (s *scheduler) closest(ctx context.Context) *Theorem {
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
	// A scope is easier, but it says less.
	least := portfolio.Doubtful
	if next != nil {
		least = portfolio.Plausible
	}
	if s.prover.prospect < least {
		return next
	}
	asWritten := &Theorem{Proof: &prove.Result{Options: known.attempt.Options}}
	if s.problem.mixed() && known.safe == nil {
		asWritten.Goal = Safety
		asWritten.Properties, asWritten.Proof.Options.Settle = NeverNames(s.problem.Program), false
	}
	return asWritten
}
