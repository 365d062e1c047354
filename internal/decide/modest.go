package decide

import (
	"context"
	"slices"

	"molly/internal/base/meter"
	"molly/verify"
)

// A modest rung allows faults and inputs for modestRounds, unless it already has modestFirings.
const (
	modestRounds  = 12
	modestFirings = 10_000
)

// reactionRounds is the time that a protocol gets to react to its last fact or input.
const reactionRounds = 6

// Prompt returns options with [Options.Modest] for a caller that can do without certified bounds if there is
// a proof. The search for them then gets a small part of the effort.
func Prompt(o Options) Options {
	o.Modest, o.prompt = true, true
	return o
}

// modest returns a small rung that exercises every property, or nil. It is long enough to expose most
// mistakes in an edited spec, and lets an edited spec recover more slowly.
func (l *ladder) modest(ctx context.Context, prompt bool) *verify.Verdict {
	if l.known.proof != nil && l.Program.OnlyClaims() {
		return nil // the bounds of the proof's witnesses suffice
	}
	if l.known.proof != nil && prompt {
		limited, cancel := meter.WithLimit(ctx, l.budget.work/promptPart)
		defer cancel()
		ctx = limited
	}
	active, lastStart := activeUntil(ctx, l.Problem, l.first, nil), 1
	for _, in := range l.Program.Inputs {
		lastStart = max(lastStart, in.Times[0])
	}
	if lastStart > 1 { // the failure-free run has no inputs, so it does not show their effects
		active = max(active, lastStart+reactionRounds)
	}
	suffices := func(v *verify.Verdict) bool {
		rounds := v.Spec.EOT
		if l.OpenEFF {
			rounds = v.Spec.EFF
		}
		return exercises(v) && v.Spec.EOT >= active && (rounds >= max(active, modestRounds) || v.Size.Firings >= modestFirings)
	}
	interruptedByProof := l.known.proof != nil && l.budget.exactWork <= l.budget.work
	if interruptedByProof && l.known.proof.Grounds().Grade() == verify.GradePass {
		l.slack = max(l.slack, l.recoveryTime())
		l.known.narrowed = everything
		_ = l.climb(ctx, func() bool { return slices.ContainsFunc(l.known.certified, suffices) }, nil) // the proof stands
	}
	if !l.known.passes() {
		return nil
	}
	v := l.known.largest()
	if i := slices.IndexFunc(l.known.certified, suffices); i >= 0 {
		v = l.known.certified[i]
	}
	if !exercises(v) {
		return nil
	}
	if l.eventual && l.OpenEOT {
		spec := v.Spec
		spec.EOT = spec.EOT + l.slack + 2
		spec.Inputs = nil
		if longer, _, err := l.probe(ctx, spec, false); err == nil && longer.Kind == verify.Certified && exercises(longer) {
			return longer
		}
	}
	return v
}
