package decide_test

import (
	"testing"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/runs/random"
	"molly/verify"
)

// Without its fault, the run still violates the transient declaration, but a longer run might not.
func TestShrinkKeepsAFinalViolation(t *testing.T) {
	p, problems := dedalus.ParseString("final.ded", `
		persistent waiting;
		transient waiting;
		waiting("a")@1;
		ping("b")@async :- boot("a");
		never("lost") :- now("b", 2), notin ping("b");`)
	if problems.HasErrors() {
		t.Fatal(problems)
	}
	needed, unneeded := failure.Omit("a", "b", 1), failure.Omit("b", "a", 1)
	o := verify.Options{Spec: failure.Spec{EOT: 4, EFF: 2}, Nodes: []string{"a", "b"}}
	small, err := random.Shrink(t.Context(), p.Datalog(), o, []failure.Fault{needed, unneeded}, random.Fit{EOT: true})
	if err != nil || len(small.Scenario) != 1 || small.Scenario[0] != needed {
		t.Errorf("got %v, %v; want only %v", small.Scenario, err, needed)
	}
}
