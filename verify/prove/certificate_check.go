package prove

import (
	"context"

	"molly/circuit"
	"molly/internal/base/meter"
	"molly/internal/spec/obstacle"
	"molly/verify/prove/internal/explicit"
	"molly/verify/prove/internal/proofcheck"
	"molly/verify/prove/internal/sequential"
	"molly/verify/prove/internal/translate"
)

// This file connects a [Certificate] to package proofcheck.

// proof copies every field of a certificate.
func (c *Certificate) proof() *proofcheck.Proof {
	proof := &proofcheck.Proof{
		Program: c.Program, Constants: c.Constants, Properties: c.Properties, Nodes: c.Nodes, Spec: c.Spec,
		FailureFree: c.FailureFree, Settle: c.Settle, Caps: c.Caps, Recovery: c.Recovery, Inboxes: c.Inboxes,
		Invariant: proofcheck.Invariant{
			Timers: c.Timers, Counters: c.Counters, CapsUntilEFF: c.CapsUntilEFF, Relative: c.Relative,
			PastCrashes: c.PastCrashes, Capacity: c.Capacity, Rounds: c.Rounds, State: c.State,
			Clauses: c.Clauses, States: c.States, Symmetric: c.Symmetric, Interleaved: c.Interleaved,
		},
	}
	if c.Ranks != nil {
		proof.Ranks = make([]translate.Ranking, len(c.Ranks))
	}
	for i, ranking := range c.Ranks {
		proof.Ranks[i] = translate.Ranking(ranking)
	}
	if a := c.Abstraction; a != nil {
		proof.Abstraction = &proofcheck.Abstraction{
			CountsRestarts: a.CountsRestarts, ConsumesMessages: a.ConsumesMessages,
			ConsumesQueued: a.ConsumesQueued, CountsCopies: a.CountsCopies, TiesParts: a.TiesParts,
			Timing: a.Timing, Floors: a.Floors, Tuples: a.Tuples, Sets: a.Sets,
			Progress: (*proofcheck.ProgressProof)(a.Progress),
		}
	}
	return proof
}

// checkHints implements [proofcheck.Hints] with the code of the searches.
type checkHints struct {
	options Options
	system  *system // the latest one that the check has built
}

func (h *checkHints) observe(m *translate.Model) translate.Observer {
	return wrapModel(m, h.options).observer(&h.system)
}

// enumerate lists the reachable states. Their number can differ from that in the proof, because the check
// accepts no symmetries.
func (h *checkHints) enumerate(ctx context.Context, bad circuit.Lit) (sequential.States, error) {
	var none sequential.States
	states := explicit.New(h.system.newRace(h.system.safety(), bad, bad).problem)
	for !states.Complete() {
		work, err := states.Advance()
		meter.Charge(ctx, work)
		switch {
		case ctx.Err() != nil:
			return none, context.Cause(ctx)
		case err != nil:
			return none, obstacle.UncheckableStates.Because(err)
		case states.Stopped != nil:
			return none, invalid("a reachable state violates the property, " +
				"or has a value that the certificate does not list")
		}
	}
	return states.Hint(ctx), nil
}
