package decide

import (
	"context"
)

// searchDeep looks for a violation of safety in runs that are longer than the ladder's, but have faults only
// in their first half. The cost of a rung grows mostly with the rounds that have faults, and a bug often
// needs quiet rounds after them to reach its violation. Such rungs support no pass.
func (s *scheduler) searchDeep(ctx context.Context) {
	deep := newLadder(s.part(s.safety()))
	deep.verdictOnly = true
	for horizon := 2; horizon <= s.ladder.top; horizon += max(horizon/4, 1) {
		spec := s.rungAt(horizon, horizon)
		if s.known.passes() && spec.EOT <= s.known.largest().Spec.EOT {
			continue
		}
		_, _, err := deep.probe(ctx, spec, false)
		if s.known.takeFindings(ctx, deep.known) || err != nil {
			return
		}
	}
}
