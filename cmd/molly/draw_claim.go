package main

import (
	"context"

	"molly"
	"molly/internal/decide"
	"molly/verify"
)

// briefly is forWitnesses with the least effort, which decides the claims of small specs.
var briefly = byVerifying(molly.ChooseOptions{Effort: 1, Modest: true, Recovery: decide.BriefRecovery})

// forClaim chooses bounds that admit a witness of the selected claim. A brief exact search comes
// first, because its witness is minimal. Guided runs then precede the full search, which is slow.
func (f *drawFlags) forClaim(t *tool, p *molly.Program, o molly.Options) (*molly.Question, error) {
	f.asked = o
	if len(p.Selected()) != 1 || !p.Datalog().OnlyClaims() {
		return forWitnesses(t, p, o)
	}
	claim := p.Selected()[0]
	q, err := briefly(t, p, o)
	if err != nil || q.Choice == nil || decidesClaim(q.Choice) {
		return q, err
	}
	// A guided run cannot interrupt a step, so a random run must have shown that steps are small.
	if q.Choice.Simulated.Runs > 0 {
		f.sampled = decide.SampleClaim(t.Context(), q.Choice.Asked, claim)
	}
	if err := context.Cause(t.Context()); err != nil {
		return nil, err
	}
	if f.sampled == nil {
		if q, err = forWitnesses(t, p, o); err != nil {
			return nil, err
		}
		f.sampled = q.Choice.WitnessOf(claim)
	}
	if f.sampled == nil {
		return q, nil
	}
	o.EOT, o.EFF = &f.sampled.Spec.EOT, &f.sampled.Spec.EFF
	return p.ChooseForRun(t.Context(), o, 0, f.sampled.Scenario...)
}

// decidesClaim reports whether an exact search has reached the only claim, or has refuted it.
func decidesClaim(c *molly.Choice) bool {
	reached := c.NoBounds() == nil && len(c.Verdict.PropertiesWith(verify.StatusReached)) > 0
	return reached || c.WholeProof() != nil
}
