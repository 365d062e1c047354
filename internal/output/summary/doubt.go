package summary

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/decide/claim"
	"molly/verify"
	"molly/verify/prove"
)

// listedDoubts limits the comments that a summary prints. The warnings themselves are all printed.
const listedDoubts = 12

// stateDoubts tells the user how to resolve the doubts that keep a result from being a pass. late is the run of the
// doubt about the network, or nil.
func (s *Summary) stateDoubts(g verify.Grounds, late *prove.LateRun) {
	s.showLateRun(late)
	if g.SampledDoubts != nil {
		s.Add(DetailsRow, "Runs were only sampled for %s, and none showed that mistake.", numeral.And(g.SampledDoubts))
	}
	doubts := g.Doubts
	if mistake := doubts.Mistake(); mistake != nil {
		s.withholdProofs(late != nil)
		s.weakHeadline(mistake.Reason())
	} else if g.Doubt() == nil {
		return
	}
	if s.subject.Program.Without != nil && late == nil { // the spec as written may need no edit
		s.Add(NextRow, "the removal of the guard may have caused the doubt")
	} else {
		s.adviseComments(doubts, late)
	}
	if s.subject.Accept != nil {
		s.AddCommand(NextRow, "to accept every doubt without an edit:", s.subject.Accept(doubts.Codes()))
	}
}

// adviseComments adds the comment that accepts each doubt.
func (s *Summary) adviseComments(doubts verify.Doubts, late *prove.LateRun) {
	doubts = withDistinctComments(doubts)
	for i, d := range doubts[:min(len(doubts), listedDoubts)] {
		advice := "resolve the warning, or if it is intended, add this comment to %s:"
		if d.Code == verify.CodeVacuous {
			advice = "if the invariant is meant to be vacuous, add this comment to %s:"
		} else if d.Code == verify.CodeLateMessage && late != nil {
			s.adviseOnNetwork(late)
			advice = "only if messages always take one round, exclude that run with this line in %s:"
		} else if i > 0 {
			advice = "likewise for %s:"
		}
		s.AddCommand(NextRow, fmt.Sprintf(advice, d.Place()), d.Comment)
	}
	if more := len(doubts) - listedDoubts; more > 0 {
		s.Add(NextRow, "likewise for %s", numeral.Count(more, "more warning"))
	}
}

// withDistinctComments omits each doubt that the comment for an earlier one accepts too.
func withDistinctComments(doubts verify.Doubts) (list verify.Doubts) {
	seen := map[[2]string]bool{}
	for _, d := range doubts {
		if comment := [2]string{d.Comment, d.Place()}; !seen[comment] {
			seen[comment] = true
			list = append(list, d)
		}
	}
	return list
}

// FaultsOf lists the faults of a scenario in one line, without its inputs.
func FaultsOf(sc failure.Scenario) string {
	faults := slices.DeleteFunc(slices.Clone(sc), func(f failure.Fault) bool { return f.Kind == failure.Input })
	return cmp.Or(strings.Join(faults.Summary(), "; "), "no faults")
}

// withholdProofs removes the statements that someone could cite, and the advice on further searches. They are about a spec
// that may not be the intended one. failsLate means that a late message makes it fail.
func (s *Summary) withholdProofs(failsLate bool) {
	extent := " in runs of any length"
	if failsLate {
		extent = " " + claim.IfPunctual
	}
	s.Remove(ProvedRow, CertifiedRow, RecoveryRow, NextRow)
	for i := range s.Properties {
		if s.Properties[i].Label == Proved {
			s.Properties[i].set(NoViolation, "%s", extent)
		}
	}
}
