package decide

import (
	"context"
	"slices"

	"molly/verify"
)

// A modest rung allows faults and inputs for modestRounds, unless it already has modestFirings.
const (
	modestRounds  = 12
	modestFirings = 10_000
)

// reactionRounds is the time that a protocol gets to react to its last fact or input.
const reactionRounds = 6

// modest returns a small rung that exercises every property, or nil. It is long enough to expose most
// mistakes in an edited spec, and lets an edited spec recover more slowly.
func (s *search) modest(ctx context.Context) *verify.Verdict {
	if s.proof != nil && s.Program.OnlyClaims() {
		return nil // the bounds of the proof's witnesses suffice
	}
	active, lastStart := activeUntil(ctx, s.Problem, s.first, nil), 1
	for _, in := range s.Program.Inputs {
		lastStart = max(lastStart, in.Times[0])
	}
	if lastStart > 1 { // the failure-free run has no inputs, so it does not show their effects
		active = max(active, lastStart+reactionRounds)
	}
	suffices := func(v *verify.Verdict) bool {
		rounds := v.Spec.EOT
		if s.OpenEFF {
			rounds = v.Spec.EFF
		}
		return exercises(v) && v.Spec.EOT >= active && (rounds >= max(active, modestRounds) || v.Size.Firings >= modestFirings)
	}
	interruptedByProof := s.proof != nil && s.exactWork <= s.work
	if interruptedByProof && s.proof.Grounds().Grade() == verify.GradePass {
		s.slack = max(s.slack, s.recovery())
		s.narrowed = everything
		_ = s.climb(ctx, func() bool { return slices.ContainsFunc(s.certified, suffices) }, nil) // the proof stands
	}
	if !s.passes() {
		return nil
	}
	v := s.largest()
	if i := slices.IndexFunc(s.certified, suffices); i >= 0 {
		v = s.certified[i]
	}
	if !exercises(v) {
		return nil
	}
	if s.eventual && s.OpenEOT {
		spec := v.Spec
		spec.EOT = spec.EOT + s.slack + 2
		spec.Inputs = nil
		if longer, _, err := s.probe(ctx, spec, false); err == nil && longer.Kind == verify.Certified && exercises(longer) {
			return longer
		}
	}
	return v
}
