package decide

import (
	"cmp"
	"context"

	"molly/datalog"
	"molly/verify"
	"molly/verify/prove"
)

// searchDeep looks for a violation of safety in runs that are longer than the ladder's, but have faults only
// in their first half. The cost of a rung grows mostly with the rounds that have faults, and a bug often
// needs quiet rounds after them to reach its violation. Such rungs support no pass.
func (s *search) searchDeep(ctx context.Context) {
	deep := s.part(s.safety())
	deep.verdictOnly = true
	for horizon := 2; horizon <= s.ladder.top; horizon += max(horizon/4, 1) {
		spec := s.rungAt(horizon, horizon)
		if s.passes() && spec.EOT <= s.largest().Spec.EOT {
			continue
		}
		_, _, err := deep.ladder.probe(ctx, spec, false)
		if s.takeFindings(ctx, deep) || err != nil {
			return
		}
	}
}

// part returns a separate search for a variant of the program, such as one with only some invariants.
func (s *search) part(variant *datalog.Program) *search {
	problem := s.Problem
	problem.Program = variant
	problem.Options.Progress = nil
	return newSearch(problem)
}

// takeFindings adopts the error or the violation that a search of some invariants has seen, even if a limit has
// ended it. It reports whether there was a violation.
func (s *search) takeFindings(ctx context.Context, part *search) bool {
	s.err = cmp.Or(s.err, part.err)
	if part.violations == nil {
		return false
	}
	seen := part.violations[0]
	s.adopt(ctx, &prove.Witness{Spec: seen.spec, Scenario: seen.faults}, verify.Symbolic)
	return true
}
