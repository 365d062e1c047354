package cdcl

import (
	"math/rand/v2"
	"slices"
	"testing"
)

func TestMinimizeAgreesWithEnumeration(t *testing.T) {
	const variables = 8
	random, shrunk := rand.New(rand.NewPCG(1, 2)), 0
	for range 300 {
		s := New()
		var all []Literal
		for range variables {
			all = append(all, s.NewVar())
		}
		var clauses [][]Literal
		for range 16 {
			var clause []Literal
			for _, v := range random.Perm(variables)[:3] {
				clause = append(clause, all[v]*Literal(1-2*random.IntN(2)))
			}
			clauses = append(clauses, clause)
			s.Add(clause...)
		}
		satisfies := func(set int) bool {
			holds := func(l Literal) bool { return set>>(max(l, -l)-1)&1 == 1 == (l > 0) }
			return !slices.ContainsFunc(clauses, func(c []Literal) bool { return !slices.ContainsFunc(c, holds) })
		}
		model := func() (set int) {
			for i, v := range all {
				if s.Holds(v) {
					set |= 1 << i
				}
			}
			return set
		}
		_, _ = s.Solve(t.Context(), Unlimited, all...) // the solver then prefers true
		if satisfiable, _ := s.Solve(t.Context(), Unlimited); !satisfiable {
			continue
		}
		before := model()
		if err := s.Minimize(t.Context(), all); err != nil || !satisfies(model()) || model()&^before != 0 {
			t.Fatalf("%v: the model %b becomes %b, %v", clauses, before, model(), err)
		}
		for subset := range model() {
			if subset&^model() == 0 && satisfies(subset) {
				t.Fatalf("%v: the model %b is smaller than %b", clauses, subset, model())
			}
		}
		if model() != before {
			shrunk++
		}
	}
	if shrunk < 50 {
		t.Errorf("only %d models became smaller", shrunk)
	}
}
