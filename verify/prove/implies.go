package prove

import (
	"context"
	"errors"
	"fmt"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/base/meter"
	"molly/verify"
)

// boundedFacts limits the size of a round in a proof that stands in for a bounded search.
const boundedFacts = 200_000

// maxStartup limits the first rounds that a proof exempts from pre and post. Each needs a latch.
const maxStartup = 48

// For returns a prover for the strategies verify.IC3 and verify.Auto. p is the program before
// datalog.Program.WithChoices. Of o, it uses Spec, Nodes, Outcomes and MaxFacts.
//
// A proof for every bound implies the bounded result if the run leaves enough time to recover.
func For(p *datalog.Program, o verify.Options) verify.Prover {
	how := Options{Spec: o.Spec, Nodes: o.Nodes, Outcomes: o.Outcomes, MaxFacts: boundedFacts}
	how.withoutGoals = true // they depend on the bounds
	if o.MaxFacts > 0 {
		how.MaxFacts = min(o.MaxFacts, boundedFacts)
	}
	how.Spec.EOT, how.Spec.EFF, how.Spec.Inputs = 1, 0, nil
	if o.Spec.EFF <= 1 && !o.Spec.Async { // the bounded model has no message faults
		how.Spec.NoLoss, how.Spec.Delay, how.Spec.Twice = true, 0, false
	}
	available := o.Spec.EOT - max(o.Spec.EFF, 1)
	return func(ctx context.Context) (verify.Proof, error) {
		var work meter.Work
		h, err := searchWithin(meter.Counting(ctx, &work), p, how, available)
		if errors.Is(err, errSlowRecovery) {
			// The slowest runs are often those that end before the protocol has started up.
			late := how
			late.earliestEnd = min(o.Spec.EOT, h.rounds, maxStartup)
			h, err = searchWithin(meter.Counting(ctx, &work), p, late, available)
		}
		if err == nil && ctx.Err() == nil {
			r := h.result
			err = withdrawal(ctx, r.Options.claim(p, r.Recovery, r.basis), work)
		}
		if _, internal := errors.AsType[*verify.InternalError](err); internal {
			return verify.Proof{}, err
		}
		if ctx.Err() != nil {
			return verify.Proof{}, context.Cause(ctx)
		}
		if limit, ok := errors.AsType[*eval.LimitError](err); ok {
			err = fmt.Errorf("one round has more than %d %s", limit.Limit, limit.What)
		}
		if err != nil {
			return verify.Proof{Reason: err.Error()}, nil
		}
		return verify.Proof{Holds: true, Misdirects: h.model.Misdirects, RoundSize: h.gates}, nil
	}
}

// searchWithin tries to prove a recovery time of at most available rounds.
func searchWithin(ctx context.Context, p *datalog.Program, o Options, available int) (h *search, err error) {
	err = withModel(p, o, func(m *model) error {
		h = &search{model: m, result: &Result{Verdict: Unknown, Options: o}, available: &available}
		return h.run(ctx)
	})
	return h, err
}

var errSlowRecovery = errors.New("a proof for every bound needs EOT − max(EFF, 1)")

// errRefuted ends a search for a bounded result, which has no use for a counterexample at other bounds.
var errRefuted = errors.New("the invariant is violated under some bounds")

// checkAvailable fails if a bounded run ends before the recovery time.
func (h *search) checkAvailable() error {
	if h.available == nil || h.result.Recovery <= *h.available {
		return nil
	}
	return fmt.Errorf("%w ≥ %d", errSlowRecovery, h.result.Recovery)
}
