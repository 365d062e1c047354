package doubt

import (
	"testing"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/decide"
	"molly/verify"
	"molly/verify/prove"
)

func TestNoAnswerPassesBeforeItIsSettled(t *testing.T) {
	source, _ := dedalus.ParseString("spec.ded", `persistent got;
		say("a", 1)@1;
		got("b", K)@async :- say("a", K);
		never("range") :- got(_, K), K > 1;`)
	p, nodes := source.Datalog(), []string{"a", "b"}
	how := prove.Options{Spec: failure.Spec{EOT: 1}, Nodes: nodes}
	open := decide.ProofProblem(p, source, how)
	for name, plan := range map[string]struct {
		decide.Problem
		decide.Options
	}{
		"given": {Problem: decide.Given(p, verify.Options{Spec: failure.Spec{EOT: 3, EFF: 2}, Nodes: nodes})},
		"open":  {Problem: open},
		"proof": {open, decide.Options{Proof: &how}},
	} {
		a, err := decide.Decide(t.Context(), plan.Problem, plan.Options)
		if err != nil {
			t.Fatal(err)
		}
		passes := func() bool {
			if a.Attempt != nil {
				return a.Attempt.Grade().Passes()
			}
			return a.Verdict.Grade().Passes()
		}
		before := passes()
		Settle(t.Context(), source, a)
		if before || !passes() {
			t.Errorf("%s: it passes before it is settled: %t; afterwards: %t", name, before, passes())
		}
	}
}
