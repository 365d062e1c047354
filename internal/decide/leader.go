package decide

import (
	"slices"

	"molly/internal/proof/portfolio"
)

// This file chooses which search for a proof leads, from the prospects that their provers report. The whole proof
// goes first, because it makes its substitutes needless. If it is unlikely to finish, the first substitute takes
// over, so that the answer has at least a proof of safety, or one for small values.

// leader returns the search that has long turns, once the opening is over. That is the first of the plan, unless a
// substitute takes over from a proof that is unlikely to finish.
func (s *scheduler) leader() search {
	// The proof of safety is no easier than the whole proof if values grow.
	safetyIsEasier := !s.outgrown() && !s.promises(wholeProof, portfolio.Plausible)
	switch {
	case !s.safetyWaits() && safetyIsEasier && s.seeksFirstProof(safetyProof):
		return safetyProof
	case !s.scopesWait() && s.seeksFirstProof(scopeProofs):
		return scopeProofs
	}
	return s.plan[0]
}

// seeksProgress reports whether the whole proof has proved the never invariants, and has a prospect for the others.
func (s *scheduler) seeksProgress() bool {
	return s.known.safeSoFar && !s.known.recovers && s.promises(wholeProof, portfolio.Plausible)
}

// proofKeepsLead reports whether the whole proof has long turns beside a substitute that leads.
func (s *scheduler) proofKeepsLead() bool {
	return s.promises(wholeProof, portfolio.Plausible) && !s.outgrown()
}

// expectsProof reports whether the runs postpone their long turns, because the whole proof is promising, and its
// samples or states have shown no violation. It ends early enough for the runs to get all of their work.
func (s *scheduler) expectsProof() bool {
	inTime := *s.work[wholeProof] <= s.budget.effort/2
	onlySafety := !s.problem.eventual && s.problem.Program.Transients == nil
	return inTime && onlySafety && s.promises(wholeProof, portfolio.Promising)
}

// outgrown reports whether values seem to grow without end. The samples of a large spec can take most of the
// effort to show that, so it is assumed if they are overdue.
func (s *scheduler) outgrown() bool {
	whole := s.attempts[wholeProof]
	overdue := !whole.InTrial && !s.isFresh(wholeProof)
	return whole.Outgrown || (overdue && s.mayBeEndless())
}

// mayBeEndless reports whether the samples of the whole proof still find new tuples, and nothing limits some counter.
func (s *scheduler) mayBeEndless() bool {
	unlimited := func(seen *observedSequence) bool { return !seen.IsLimited() }
	return s.attempts[wholeProof].Sampling && slices.ContainsFunc(s.known.samples.sequencesOf(s.problem.Program), unlimited)
}

// seeksFirstProof reports whether a substitute would give the first proof of safety, and is fresh or
// not hopeless.
func (s *scheduler) seeksFirstProof(name search) bool {
	first := s.active[name] && s.known.scope == nil && !s.known.provesSafety()
	return first && (s.isFresh(name) || s.promises(name, portfolio.Doubtful))
}

// substitutesWait reports whether the opening lasts, or the whole proof is likely to make its substitutes needless.
func (s *scheduler) substitutesWait() bool {
	opens := !s.budget.hard() && (s.active[wholeDeepening] || s.awaitsRun())
	goesFirst := s.active[wholeProof] && s.isFresh(wholeProof) && !s.outgrown()
	return opens || goesFirst || s.promises(wholeProof, portfolio.Converging)
}

// safetyWaits also holds while the whole proof searches for lemmas, because those prove safety first.
func (s *scheduler) safetyWaits() bool {
	return s.substitutesWait() || (s.active[wholeProof] && s.attempts[wholeProof].LemmasRun)
}

func (s *scheduler) scopesWait() bool {
	// If only progress has prevented the proof, safety often has a quick one without limits.
	awaitsSafety := s.active[safetyProof] && !s.safetyWaits() && !s.budget.slow()
	return s.substitutesWait() || awaitsSafety || s.awaitsLimits(scopeProofs)
}

// promises reports whether the current attempt of a search for proofs has at least some prospect.
func (s *scheduler) promises(name search, least portfolio.Prospect) bool {
	return s.active[name] && s.attempts[name].Prospect >= least
}

// isFresh reports whether a search has had at most a quarter of the effort. Most that succeed need less.
func (s *scheduler) isFresh(name search) bool { return *s.work[name] <= s.budget.effort/runsPart }
