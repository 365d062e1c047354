package decide

import (
	"molly/internal/portfolio"
	"molly/verify/prove"
)

// noteUnfinished records the scope that a search attempts next, or nil if it has none.
func (f *findings) noteUnfinished(scope *Scope, ofProgress bool) {
	if ofProgress {
		f.nextRecoveryScope = scope
	} else {
		f.nextScope = scope
	}
}

// closest returns the unfinished proof that is most likely to succeed if it gets all the work, or nil.
func (s *scheduler) closest() *Scope {
	known, whole := s.known, s.attempts[wholeProof]
	next := known.nextScope
	if known.safe != nil || next == nil {
		next = known.nextRecoveryScope
	}
	if !s.prover.cut || whole.Outgrown || s.mayBeEndless() || known.attempt == nil {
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
	asWritten := &Scope{Proof: &prove.Result{Options: known.attempt.Options}}
	if s.problem.mixed() && known.safe == nil {
		asWritten.Properties, asWritten.Proof.Options.Settle = NeverNames(s.problem.Program), false
	}
	return asWritten
}
