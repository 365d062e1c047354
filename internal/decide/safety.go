package decide

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/worktrace"
	"molly/internal/proof/portfolio"
	"molly/internal/spec/implies"
	"molly/internal/spec/obstacle"
	"molly/verify/prove"
)

// SafetyNames returns the names of the invariants whose violations no longer run can clear.
func SafetyNames(p *datalog.Program) []string {
	return invariantNames(p, func(k implies.Kind) bool { return k.LaterEOT })
}

// NeverNames returns the names of the never invariants, which a proof under a cap can decide.
func NeverNames(p *datalog.Program) []string {
	return invariantNames(p, func(k implies.Kind) bool { return k == implies.Never })
}

func invariantNames(p *datalog.Program, wanted func(implies.Kind) bool) (names []string) {
	for _, q := range p.Invariants() {
		if wanted(implies.KindOf(q)) {
			names = append(names, q.Name)
		}
	}
	return names
}

// safety returns the program with the invariants of [SafetyNames], or nil if it has none.
func (s *setup) safety() *datalog.Program { return s.selecting(SafetyNames(s.Program)) }

func (s *setup) selecting(names []string) *datalog.Program {
	if names == nil {
		return nil
	}
	p, _ := s.Program.Select(names...) // the names are its own
	return p
}

// mixed reports whether a program has never invariants and others, which are separate questions.
func (s *setup) mixed() bool {
	nevers := len(NeverNames(s.Program))
	return nevers > 0 && nevers < len(s.Program.Invariants())
}

// affectsSafety reports whether a never rule depends on one of some relations.
func affectsSafety(p *datalog.Program, relations []string) bool {
	read := make([]bool, len(p.Relations))
	read[p.Never] = true
	for changed := true; changed; {
		changed = false
		for _, r := range p.Rules {
			for _, l := range r.Body {
				if read[r.Head.Relation] && l.Kind != datalog.Comparison && !read[l.Atom.Relation] {
					read[l.Atom.Relation], changed = true, true
				}
			}
		}
	}
	return slices.ContainsFunc(relations, func(name string) bool {
		id, declared := p.Lookup(name)
		return declared && read[id]
	})
}

// safetyProvers selects the provers for the never invariants, after an attempt on the whole spec. Its lemmas and
// steps decide safety first. They would only fail again, unless the values that have stopped them matter just
// for progress.
func safetyProvers(p *datalog.Program, whole *portfolio.Attempt) portfolio.Selection {
	onlyProgressGrows := whole.Growing != nil && !affectsSafety(p, whole.Growing)
	if whole.LemmasGaveUp && !onlyProgressGrows {
		return portfolio.OnlyCircuit
	}
	return portfolio.All
}

// proveSafety attempts a proof of only the never invariants, given the state of the attempt on the whole spec.
func proveSafety(ctx context.Context, problem *setup, known *findings, attempt, earlier *portfolio.Attempt) {
	// If values grow in the abstract system too, safety alone would fail like the whole spec.
	if whole := known.attempt; whole != nil && whole.SuggestedCap != "" && obstacle.SetOf(whole.Obstacle).Lemmas != nil {
		worktrace.Report(ctx, worktrace.GaveUp)
		return
	}
	attempt.Provers = safetyProvers(problem.Program, earlier)
	o := prove.Options{PreferLemmas: true, Attempt: attempt}
	r, _ := known.attemptProof(ctx, problem.selecting(NeverNames(problem.Program)), o)
	if r.Verdict == prove.Proved {
		r.Safety = r.Properties
	}
	switch {
	case known.decided(), r.Verdict == prove.Counterexample:
	case r.ProvedInvariants() != nil:
		known.proveSafe(r)
		worktrace.Report(ctx, worktrace.ProvedSafety)
	case ctx.Err() == nil:
		known.noteSafetyAttempt(r)
		worktrace.Report(ctx, worktrace.GaveUp)
	}
}

// noteSafetyAttempt records a failed attempt on the never invariants.
func (f *findings) noteSafetyAttempt(r *prove.Result) { f.safetyAttempt = r }
