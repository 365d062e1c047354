package verify

import (
	"errors"
	"math/rand/v2"
	"slices"
	"testing"

	"molly/eval/circuit"
	"molly/eval/satsweep"
	"molly/failure"
	"molly/hazard/solver"
)

// A query that runs out of budget proves nothing, so repeating it must give the true answer.
func TestSweeperAfterExhaustedBudget(t *testing.T) {
	spec, nodes := failure.Spec{EOT: 5, EFF: 5}, []string{"a", "b"}
	faults, scenarios, recovered := spec.Faults(nodes), slices.Collect(spec.Each(nodes)), 0
	for seed := range uint64(60) {
		r, c := rand.New(rand.NewPCG(seed, 9)), circuit.New()
		pick := func() circuit.Lit { return c.Var(faults[r.IntN(len(faults))]) ^ circuit.Lit(r.IntN(2)) }
		lits := make([]circuit.Lit, 3)
		for i := range 50 * len(lits) {
			lits[i%3] = c.And(lits[i%3], c.Or(pick(), pick(), pick()))
		}
		satisfies := func(sc failure.Scenario) bool {
			return slices.ContainsFunc(lits, c.Evaluate(sc).Holds)
		}
		w := &sweeper{circuit: c, spec: spec, nodes: nodes, swept: seed%2 == 0}
		_, _, first := w.some(t.Context(), lits, 0)
		sc, found, err := w.some(t.Context(), lits, solver.Unlimited)
		if err != nil || found != slices.ContainsFunc(scenarios, satisfies) || (found && !satisfies(sc)) {
			t.Fatalf("seed %d: got %v, %v, %v after %v", seed, sc, found, err, first)
		}
		if found && errors.Is(first, satsweep.ErrUndecided) {
			recovered++
		}
	}
	if recovered < 5 {
		t.Errorf("only %d satisfiable queries ran out of budget", recovered)
	}
}
