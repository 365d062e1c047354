package solver_test

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"testing"

	"molly/hazard/solver"
	"molly/internal/dev/volume"
	"molly/internal/proof/trusted/certify"
)

// gates is a random circuit in the form of a certificate's clauses.
type gates struct {
	certify.Plain
	guide solver.Guide
}

// add adds a clause, unless it is a tautology.
func (g *gates) add(clause ...int) {
	if !slices.ContainsFunc(clause, func(l int) bool { return slices.Contains(clause, -l) }) {
		g.Clauses = append(g.Clauses, clause)
	}
}

// randomGates returns a circuit with constants, copies and duplicates, and with cycles if it is recursive.
func randomGates(r *rand.Rand, inputs, size int, recursive bool) *gates {
	g := &gates{Variables: inputs + size}
	literal := func(from, to int) int { return (from + r.IntN(to-from+1)) * (1 - 2*r.IntN(2)) }
	distinct := func(n, from, to int) (list []int) {
		for range n {
			list = append(list, literal(from, to))
		}
		return slices.Compact(slices.Sorted(slices.Values(list)))
	}
	for range inputs / 2 {
		g.add(distinct(2+r.IntN(2), 1, inputs)...)
	}
	g.guide.Constraints = len(g.Clauses)
	var operands []int
	for v := inputs + 1; v <= g.Variables; v++ {
		last := v - 1
		if recursive && r.IntN(20) == 0 {
			last = min(v+3, g.Variables)
		}
		if r.IntN(8) > 0 { // otherwise it duplicates the previous gate
			operands = distinct(min(r.IntN(30), 1+r.IntN(3)), max(1, v-3*inputs), last)
		}
		or := literal(v, v)
		operands = slices.DeleteFunc(operands, func(l int) bool { return l == -or })
		for _, l := range operands {
			g.add(-l, or)
		}
		g.add(append([]int{-or}, operands...)...)
		// Most lemmas are false. Those that hold in both directions merge two variables.
		a, b := solver.Literal(literal(v, v)), solver.Literal(literal(max(1, v-inputs), v))
		g.guide.Lemmas = append(g.guide.Lemmas, [][]solver.Literal{{a, b}, {-a, -b}, {a}}[:r.IntN(4)]...)
	}
	for range 1 + r.IntN(3) {
		g.add(distinct(1+r.IntN(3), 1, g.Variables)...)
	}
	return g
}

// Each model satisfies the original clauses, and the checker accepts each refutation with its hints.
func TestProofsOfRandomCircuits(t *testing.T) {
	circuits, refuted := volume.Tiered(1500, 5000, 100_000), 0
	for seed := range uint64(circuits) {
		r := rand.New(rand.NewPCG(seed, 5))
		inputs, size := 6, 60
		if seed%100 < 2 { // the cones exceed the first window
			inputs, size = 60, 1500
		}
		g := randomGates(r, inputs, size, seed%2 == 0)
		model, proof, err := solver.CDCL.Prove(t.Context(), g.Variables, g.Clauses, g.guide)
		if err == nil && model == nil {
			refuted++
			err = g.CheckHintedProof(t.Context(), proof.Steps, proof.Hints, nil)
		}
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		holds := func(l int) bool { return model[max(l, -l)-1] == (l > 0) }
		for _, c := range g.Clauses {
			if model != nil && !slices.ContainsFunc(c, holds) {
				t.Fatalf("seed %d: the model violates %v", seed, c)
			}
		}
	}
	if refuted < circuits/10 || refuted > circuits*9/10 {
		t.Errorf("%d of %d circuits are unsatisfiable", refuted, circuits)
	}
}

func TestProveStopsBetweenLemmas(t *testing.T) {
	g := randomGates(rand.New(rand.NewPCG(1, 5)), 60, 1500, false)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	const last = 10
	g.guide.Progress = func(done int) {
		if done == last {
			cancel()
		} else if done > last {
			t.Fatalf("lemma %d follows the end of the context", done)
		}
	}
	if _, _, err := solver.CDCL.Prove(ctx, g.Variables, g.Clauses, g.guide); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
}
