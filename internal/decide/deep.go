package decide

import "context"

// searchDeep looks for a violation of safety in bounded runs that have faults only in their first half. The
// cost of a search grows mostly with the rounds that have faults, and a bug often needs quiet rounds after
// them to reach its violation. Such bounds support no pass.
func searchDeep(ctx context.Context, problem *setup, known *findings, lastHorizon int) {
	own := known.part(problem.safety())
	own.problem.onlyViolations = true
	deep := newDeepening(own.problem, own, &status{})
	for horizon := 2; horizon <= lastHorizon; horizon += max(horizon/4, 1) {
		spec := problem.boundsAt(horizon, horizon)
		if known.passes() && spec.EOT <= known.largest().Spec.EOT {
			continue
		}
		_, _, err := deep.probe(ctx, spec, false)
		if own.violations != nil || err != nil {
			return
		}
	}
}
