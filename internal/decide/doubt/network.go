package doubt

import (
	"context"
	"fmt"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/verify"
	"molly/verify/prove"
)

// By default, a message arrives in the next round or never. An author who has not said so may not know it, so no
// theorem that fails with a late message is stated (law 29).

// unstatedNetwork tests the theorems of an answer with late messages, unless the user has chosen their timing. It
// returns the warning about a run that fails.
func unstatedNetwork(ctx context.Context, source *dedalus.Program, a *decide.Answer) []verify.Warning {
	w := verify.Warning{Code: verify.CodeLateMessage}
	excludesMessageFaults := !a.Asked.OpenEFF && a.Asked.Spec.EFF <= 1
	if source.StatesTiming() || excludesMessageFaults {
		a.SetNetwork(prove.Network{Stated: true})
		return nil
	}
	if len(source.Unignored(dedalus.Diagnostics{w.Diagnostic(source)})) == 0 {
		return nil // the claims keep their condition
	}
	twice := source.Stated().Twice
	run, proved := a.TestNetwork(ctx, a.Asked.Spec.NoLoss || (twice != nil && !*twice))
	a.SetNetwork(prove.Network{Late: run, Proofs: withoutDoubts(ctx, source, proved, a.NetworkWork(ctx))})
	if run == nil {
		return nil
	}
	w.Text = "the spec does not state its network, and " + describeRun(run)
	w.Hint = run.Advice() + "; `delay=0` only excludes that run"
	if separatesTuples(ctx, a, run) {
		w.Hint += ". The run separates tuples that were sent together: if they are one message, declare a `part`"
	}
	return []verify.Warning{w}
}

// separatesTuples reports whether an asynchronous run splits what may be one message.
func separatesTuples(ctx context.Context, a *decide.Answer, run *prove.LateRun) (found bool) {
	o := verify.Options{Spec: run.Spec, Nodes: a.Asked.Nodes, Outcomes: a.Asked.Outcomes, MaxFacts: a.Asked.MaxFacts}
	if judged, err := decide.Replay(ctx, a.Asked.Program, o, run.Scenario); err == nil {
		_, found = verify.Separated(judged.Run)
	}
	return found
}

// withoutDoubts describes those proofs on an asynchronous network that would be a pass there. Late messages can bring
// doubts of their own, such as a key conflict.
func withoutDoubts(ctx context.Context, source *dedalus.Program, proved []*decide.Answer, work meter.Work) (list []prove.NetworkProof) {
	ctx, cancel := meter.WithLimit(ctx, work)
	defer cancel()
	for _, a := range proved {
		Settle(ctx, source, a)
		proof := a.WholeProof()
		if proof.Doubts.Mistake() != nil || ctx.Err() != nil {
			continue
		}
		further := prove.NetworkProof{Spec: proof.Options.Spec, Settle: proof.Options.Settle, Recovery: proof.Recovery}
		for _, q := range a.Asked.Program.Invariants() {
			further.Invariants = append(further.Invariants, q.Name)
		}
		list = append(list, further)
	}
	return list
}

// describeRun names what a run needs of the network, and its effect.
func describeRun(run *prove.LateRun) string {
	text := neededFault(run.Scenario) + " violates an invariant"
	if run.Err != nil {
		text = neededFault(run.Scenario) + " causes an error"
	}
	if run.Spec.Delay > 0 {
		text += fmt.Sprint(" under delay=", run.Spec.Delay)
	}
	if run.Err != nil {
		text += ": " + run.Err.Text
	}
	return text
}

func neededFault(sc failure.Scenario) string {
	switch {
	case decide.HasDuplicate(sc):
		return "a duplicate"
	case len(sc.Of(failure.Lose)) > 0 && len(sc.Of(failure.Arrive)) == 0:
		return "a message that is late or lost on its own"
	}
	return "a late message"
}
