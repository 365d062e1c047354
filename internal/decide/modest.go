package decide

import (
	"context"
	"slices"

	"molly/internal/base/meter"
	"molly/verify"
)

// Commands that verify many variants of a spec need cheap bounds. They take the first certified depth with
// modestRounds of faults and inputs, or with modestFirings of rules.
const (
	modestRounds  = 12
	modestFirings = 10_000
)

// reactionRounds is the time that a protocol gets to react to its last fact or input.
const reactionRounds = 6

// modest returns a verdict under small bounds that exercise every property, or nil. They are long enough to
// expose most mistakes in an edited spec, and let it recover more slowly. If a proof has interrupted the
// search, resumes lets it continue.
func (d *deepening) modest(ctx context.Context, resumes bool) *verify.Verdict {
	if d.known.proof != nil && d.problem.Program.OnlyClaims() {
		return nil // the bounds of the proof's witnesses suffice
	}
	active, lastStart := activeUntil(ctx, d.problem.Problem, d.problem.first, nil), 1
	for _, in := range d.problem.Program.Inputs {
		lastStart = max(lastStart, in.Times[0])
	}
	if lastStart > 1 { // the failure-free run has no inputs, so it does not show their effects
		active = max(active, lastStart+reactionRounds)
	}
	suffices := func(v *verify.Verdict) bool {
		rounds := v.Spec.EOT
		if d.problem.OpenEFF {
			rounds = v.Spec.EFF
		}
		return exercises(v) && v.Spec.EOT >= active && (rounds >= max(active, modestRounds) || v.Size.Firings >= modestFirings)
	}
	if resumes && d.known.proof != nil && d.known.proof.Grounds().Grade() == verify.GradePass {
		d.slack = max(d.slack, d.recoveryTime())
		d.known.narrowTo(everything)
		_ = d.deepen(ctx, func() bool { return slices.ContainsFunc(d.known.certified, suffices) }, nil) // the proof stands
	}
	if !d.known.passes() {
		return nil
	}
	v := d.known.largest()
	if i := slices.IndexFunc(d.known.certified, suffices); i >= 0 {
		v = d.known.certified[i]
	}
	if !exercises(v) {
		return nil
	}
	if d.problem.eventual && d.problem.OpenEOT {
		spec := v.Spec
		spec.EOT = spec.EOT + d.slack + 2
		spec.Inputs = nil
		if longer, _, err := d.probe(ctx, spec, false); err == nil && longer.Kind == verify.Certified && exercises(longer) {
			return longer
		}
	}
	return v
}

// modestVerdict is [deepening.modest] within the work that the options allow.
func (c *conclusion) modestVerdict(ctx context.Context, o Options) *verify.Verdict {
	if c.known.proof != nil && o.Prompt {
		limited, cancel := meter.WithLimit(ctx, c.budget.effort/briefPart)
		defer cancel()
		ctx = limited
	}
	return c.turns.deepening.modest(ctx, c.budget.exact <= c.budget.effort)
}
