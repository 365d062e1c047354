package doubt

import (
	"context"
	"fmt"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/decide"
	"molly/verify"
	"molly/verify/prove"
)

// By default, a message arrives in the next round or never. An author who has not said so may not know it, so a proof
// that rests on it is no pass (law 29).

// unstatedNetwork returns the warning about a proof that needs punctual messages, if the user has not asked for those.
func unstatedNetwork(ctx context.Context, source *dedalus.Program, a *decide.Answer, proof *prove.Result) []verify.Warning {
	w := verify.Warning{Code: verify.CodeLateMessage}
	ignored := len(source.Unignored(dedalus.Diagnostics{w.Diagnostic(source)})) == 0
	if proof == nil || proof.Verdict != prove.Proved || source.StatesTiming() || ignored {
		return nil
	}
	twice := source.Stated().Twice
	reliable := proof.Options.Spec.NoLoss || (twice != nil && !*twice)
	if err := a.SampleNetwork(ctx, proof, reliable); err != nil && proof.Fragile == nil {
		text := fmt.Sprintf("the search for %s did not finish: %v", w.Code, decide.DescribeLimit(err))
		return []verify.Warning{{Code: "unfinished", Text: text, Hint: "if messages take one round, add `delay=0` to the directive"}}
	}
	if proof.Fragile == nil {
		return nil
	}
	w.Text = "the spec does not state its network, and " + neededFault(proof.Fragile.Scenario) + " violates an invariant"
	w.Hint = proof.Fragile.NetworkAdvice() + "; otherwise state the timing, such as `delay=0`"
	return []verify.Warning{w}
}

// neededFault names what a scenario needs of the network.
func neededFault(sc failure.Scenario) string {
	switch {
	case decide.HasDuplicate(sc):
		return "a duplicate"
	case len(sc.Of(failure.Lose)) > 0 && len(sc.Of(failure.Arrive)) == 0:
		return "a message that is late or lost on its own"
	}
	return "a late message"
}
