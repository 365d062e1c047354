package prove

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/proof/search/interleave"
	"molly/internal/proof/trusted/proofcheck"
	"molly/verify"
)

// On a network that loses nothing, the states of the search of interleaved steps also bound the recovery time. That
// bound is the least only if a concrete run needs it. Otherwise the searches of the circuit must find the least one.

// maxReplays limits the traces that are run to confirm one bound.
const maxReplays = 8

// leastRecovery returns a copy of a proof of progress with the least recovery time, and the least bounds of the
// transient relations. It must follow [interleaving.runProgress].
func (x *interleaving) leastRecovery(ctx context.Context, eventual *Result) (*Result, error) {
	bounds, err := x.search.Recoveries(ctx, x.unmet)
	if err != nil {
		return nil, err
	}
	proof := *eventual
	proof.Recovery = 0
	proof.Properties = slices.Clone(eventual.Properties)
	for i, q := range proof.Properties {
		if q.Transient == nil {
			continue
		}
		proof.Properties[i].Within = 0
		k := slices.IndexFunc(bounds, func(b interleave.Recovery) bool { return b.Relation == q.Transient.Relation })
		if k < 0 {
			continue
		}
		slowest, err := x.slowest(ctx, bounds[k], violatesTransient(q.Name))
		if err != nil {
			return nil, err
		}
		proof.Properties[i].Within, proof.Properties[i].Slowest = bounds[k].Rounds, slowest
		if bounds[k].Rounds > proof.Recovery {
			proof.Recovery, proof.Witness = bounds[k].Rounds, slowest
		}
	}
	for _, b := range bounds {
		if b.Relation == datalog.NoRelation && b.Rounds > proof.Recovery {
			proof.Recovery = b.Rounds
			proof.Witness, err = x.slowest(ctx, b, violates)
		}
	}
	return &proof, cmp.Or(err, proofcheck.CheckRecovery(proof.Recovery, x.Caps))
}

// slowest returns a run that ends one round before a property has recovered.
func (x *interleaving) slowest(
	ctx context.Context, bound interleave.Recovery, shows func(*verify.Judged) bool,
) (*Witness, error) {
	replays := 0
	for t := range bound.Slowest {
		if t.Schedule(x.system).Acausal {
			continue
		}
		r, err := x.replay(ctx, t, bound.Rounds-1, shows)
		if err == nil {
			r.dropFaults(ctx)
			return &Witness{Spec: r.spec, Scenario: r.run.Scenario, Violated: r.run.Violated}, nil
		}
		replays++
		if replays == maxReplays || !errors.Is(err, errUnconfirmed) {
			return nil, err
		}
	}
	return nil, errUnconfirmed
}
