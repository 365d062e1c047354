package validate

import (
	"math/rand/v2"
	"slices"
	"testing"

	"molly/eval/circuit"
	"molly/failure"
)

// The simple twin of a path keeps the set of states that the steps so far can reach.
func TestPathAgreesWithEnumeration(t *testing.T) {
	const latches, inputs, gates, steps = 3, 3, 12, 4
	outcomes := map[bool]int{}
	for seed := range uint64(300) {
		r, c := rand.New(rand.NewPCG(25, seed)), circuit.New()
		var variables []failure.Fault
		lits := []circuit.Lit{circuit.True}
		for i := range latches + inputs {
			variables = append(variables, failure.Choose("x", i, 0))
			lits = append(lits, c.Var(variables[i]))
		}
		pick := func(n int) (list []circuit.Lit) {
			for range n {
				l := lits[r.IntN(len(lits))]
				list = append(list, []circuit.Lit{l, l.Not()}[r.IntN(2)])
			}
			return list
		}
		for range gates {
			lits = append(lits, c.And(pick(2+r.IntN(2))...))
		}
		next, p, states := pick(latches), newPath(c, lits[1:1+latches]), map[int]bool{0: true}
		for range steps {
			clauses := [][]circuit.Lit{pick(1), pick(1 + r.IntN(3))}
			p.step(t.Context(), next, clauses)
			states = successors(c, variables, states, next, clauses)
			exists, err := p.exists(t.Context())
			if err != nil || exists != (len(states) > 0) {
				t.Fatalf("seed %d: a path exists: %t, %v; the states are %v", seed, exists, err, states)
			}
			outcomes[exists]++
		}
	}
	if min(outcomes[true], outcomes[false]) < 100 {
		t.Errorf("the outcomes are one-sided: %v", outcomes)
	}
}

// successors treats the first variables as the latches.
func successors(
	c *circuit.Circuit, variables []failure.Fault, states map[int]bool, next []circuit.Lit, clauses [][]circuit.Lit,
) map[int]bool {
	reached := map[int]bool{}
	for bits := range 1 << len(variables) {
		var set []failure.Fault
		for i, f := range variables {
			if bits>>i&1 == 1 {
				set = append(set, f)
			}
		}
		values := c.Evaluate(failure.NewScenario(set...))
		fails := func(clause []circuit.Lit) bool { return !slices.ContainsFunc(clause, values.Holds) }
		if !states[bits%(1<<len(next))] || slices.ContainsFunc(clauses, fails) {
			continue
		}
		state := 0
		for i, l := range next {
			if values.Holds(l) {
				state |= 1 << i
			}
		}
		reached[state] = true
	}
	return reached
}
