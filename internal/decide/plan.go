package decide

import (
	"slices"

	"molly/internal/spec/switches"
)

// search names one search, as the trace shows it.
type search string

// The searches that take turns; see the package comment.
const (
	boundedSearch   search = "bounded search"
	wholeDeepening  search = "iterative deepening"
	wholeProof      search = "proof"
	safetyProof     search = "proof of safety"
	scopeProofs     search = "proofs of scopes"
	recoveryScopes  search = "proofs of progress under caps"
	safetyDeepening search = "iterative deepening for safety"
	randomRuns      search = "random runs"
	guidedRuns      search = "guided runs"
	borrowedRuns    search = "runs without bounds"
	longRuns        search = "long bounded runs"
)

// The searches that qualify an answer without a proof, after the turns.
const (
	witnessSearch  search = "witnesses"
	coverageSearch search = "coverage"
)

// A plan lists the searches that a caller wants. Of those, the scheduler runs the ones that apply to
// the problem. The first is the leader, which has long turns if the problem is not decided at once.
type plan []search

var (
	// fullPlan gives the strongest answer.
	fullPlan = plan{
		wholeProof, boundedSearch, wholeDeepening, safetyProof, scopeProofs, recoveryScopes, safetyDeepening,
		randomRuns, borrowedRuns, guidedRuns, longRuns, witnessSearch, coverageSearch,
	}
	// verdictPlan suits a caller that shows only the verdict, such as a row of the tolerance table.
	verdictPlan = plan{wholeProof, boundedSearch, wholeDeepening, randomRuns, guidedRuns, longRuns}
	// notePlan suits a brief look beyond a pass, for which a counterexample is the most useful result.
	notePlan = plan{wholeDeepening, wholeProof, randomRuns, guidedRuns, longRuns}
	// smallerPlan follows a failed proof. Its random runs show which values to limit.
	smallerPlan = plan{scopeProofs, recoveryScopes, randomRuns}
	// samplingPlan can find a counterexample, but never a pass.
	samplingPlan = plan{randomRuns, guidedRuns}

	proofSearches = plan{wholeProof, safetyProof, scopeProofs, recoveryScopes}
)

func (p plan) has(s search) bool { return slices.Contains(p, s) }

func (p plan) without(unwanted ...search) plan {
	return slices.DeleteFunc(slices.Clone(p), plan(unwanted).has)
}

// searches returns the plan that the options select.
func (o Options) searches() plan {
	p := fullPlan
	if o.Least != nil || o.Work > 0 {
		p = verdictPlan
	}
	if o.NoDeepening {
		p = fullPlan.without(wholeDeepening, safetyDeepening, longRuns)
	}
	if o.plan != nil {
		p = o.plan
	}
	if o.NoProof != "" {
		p = p.without(proofSearches...)
	}
	return p
}

// isOff reports whether a test has turned a search off.
func (s search) isOff(off switches.Off) bool {
	return map[search]bool{
		wholeDeepening: off.Deepening, safetyDeepening: off.SafetyDeepening, longRuns: off.LongRuns,
		randomRuns: off.RandomRuns, borrowedRuns: off.BorrowedRuns, guidedRuns: off.GuidedRuns,
		safetyProof: off.SafetyProof, scopeProofs: off.Scopes, recoveryScopes: off.RecoveryScopes,
	}[s]
}
