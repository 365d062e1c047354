package decide

import (
	"cmp"
	"context"

	"molly/verify"
	"molly/verify/prove"
)

// searchDeep looks for a violation of safety in runs that are longer than the ladder's, but have faults only
// in their first half. The cost of a rung grows mostly with the rounds that have faults, and a bug often
// needs quiet rounds after them to reach its violation. Such rungs support no pass.
func (s *search) searchDeep(ctx context.Context) {
	deep := *s
	deep.Program = s.safety()
	deep.evidence = evidence{certified: s.certified} // for the progress line
	deep.verdictOnly = true
	for horizon := 2; horizon <= s.top; horizon += max(horizon/4, 1) {
		spec := s.rungAt(horizon, horizon)
		if s.passes() && spec.EOT <= s.largest().Spec.EOT {
			continue
		}
		_, _, err := deep.probe(ctx, spec, false)
		if s.takeFindings(ctx, &deep) || err != nil {
			return
		}
	}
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
