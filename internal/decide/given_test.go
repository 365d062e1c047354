package decide_test

import (
	"testing"

	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/dev/tier"
	"molly/verify"
)

// Many runs violate the invariant, but the exact search must first evaluate all sums.
func TestRunsJoinASlowExactSearch(t *testing.T) {
	tier.Slow(t, "long searches")
	p := problemOf(t, ledger(0)+`never("late", N) :- total(N, S), seq(N, 14), S % 2 == 0;`)
	o := verify.Options{Spec: failure.Spec{EOT: 15, EFF: 15}, Nodes: p.Nodes, Earliest: true}
	for work, minimal := range map[meter.Work]bool{meter.Second / 50: false, 20 * meter.Second: true} {
		answer, err := decide.DecideWithin(t.Context(), decide.Given(p.Program, o), decide.Options{}, work)
		if err != nil {
			t.Fatal(err)
		}
		v := answer.Verdict
		if v.Kind != verify.Counterexample || v.Complete != minimal || (v.Strategy == verify.Random) == minimal {
			t.Errorf("work %d: got %s by %v, and Complete is %t", work, v.Kind, v.Strategy, v.Complete)
		}
	}
}
