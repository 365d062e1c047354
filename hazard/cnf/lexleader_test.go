package cnf

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"molly/eval/circuit"
	"molly/failure"
	"molly/hazard/solver"
	"molly/internal/dev/randcircuit"
	"molly/internal/dev/volume"
)

// inExchangeOrder describes how a scenario violates the documented order of two adjacent symmetric
// nodes, or returns "".
func inExchangeOrder(sc failure.Scenario, spec failure.Spec, nodes []string, x, y string, first bool) string {
	exchange := func(n string) string {
		switch n {
		case x:
			return y
		case y:
			return x
		}
		return n
	}
	at := func(n string) int {
		for _, f := range sc {
			if f.Kind == failure.Crash && f.Node == n {
				return f.Time
			}
		}
		return spec.EOT + 1
	}
	if !first {
		if at(x) > at(y) {
			return fmt.Sprintf("%s crashes later than %s", x, y)
		}
		if at(x) != at(y) {
			return ""
		}
	}
	faults := spec.Faults(nodes)
	slices.SortFunc(faults, failure.Fault.Compare)
	for _, f := range faults {
		if f.Kind == failure.Crash && !first {
			continue
		}
		image := f.Rename(exchange)
		has, hasImage := slices.Contains(sc, f), slices.Contains(sc, image)
		if f.Compare(image) < 0 && has != hasImage {
			if !has {
				return fmt.Sprintf("not %v, but %v", f, image)
			}
			return ""
		}
	}
	return ""
}

// classOf names the images of a scenario under all permutations of some nodes.
func classOf(sc failure.Scenario, symmetric []string) string {
	least := fmt.Sprint(sc)
	for _, other := range symmetric {
		swapped := map[string]string{symmetric[0]: other, other: symmetric[0]}
		image := sc.Rename(func(node string) string { return cmp.Or(swapped[node], node) })
		least = min(least, classOf(image, symmetric[1:]))
	}
	return least
}

// With symmetry breaking, every solution respects the node order, and every solution of the full
// query has a symmetric image that is still a solution. The query encodes all faults.
func TestExchangeOrder(t *testing.T) {
	answers, pruned := 0, 0
	// The first tier skips an early query that has more solutions than the limit.
	for seed := uint64(volume.Tiered(3, 0, 0)); seed < uint64(volume.Tiered(30, 60, 160)); seed++ {
		r := rand.New(rand.NewPCG(seed, 52))
		n := 3 + r.IntN(2)
		spec := failure.Spec{EOT: 1 + r.IntN(3), Crashes: r.IntN(3)}
		spec.EFF = r.IntN(spec.EOT + 1)
		if !spec.Scenarios(make([]string, n)).IsInt64() || spec.Scenarios(make([]string, n)).Int64() > 3000 || len(spec.Faults([]string{"a", "b", "c"})) == 0 {
			continue
		}
		w := randcircuit.New(n, spec)
		set := w.Nodes[r.IntN(n-1):]
		first := r.IntN(2) == 0
		var some []circuit.Lit
		for _, f := range spec.Faults(w.Nodes) {
			some = append(some, w.Var(f))
		}
		parts := w.Images(w.Losses(r), set)
		l := w.And(w.Or(some...), w.Or(w.Or(parts...), w.And(some...).Not()))
		q := New(w.Circuit, spec, w.Nodes, solver.New([]solver.Backend{solver.Gini, solver.Gophersat}[r.IntN(2)]))
		if !first {
			q.Exchangeable([][]string{set})
		}
		q.Require(l)
		if first {
			q.FirstOfExchangeable([][]string{set})
		}
		found := map[string]bool{}
		kept := map[string]bool{} // the classes of the solutions
		const limit = 400
		for len(found) < limit {
			var literals []solver.Literal // the solver's model before normalization
			if ok, err := q.Solve(context.Background()); err != nil {
				t.Fatal(err)
			} else if !ok {
				break
			}
			var faults []failure.Fault
			for _, f := range q.Variables() {
				if q.solver.Holds(f.Happens) {
					faults = append(faults, f.Fault)
					literals = append(literals, -f.Happens)
				} else {
					literals = append(literals, f.Happens)
				}
			}
			for i := 1; i < len(set); i++ {
				if problem := inExchangeOrder(faults, spec, w.Nodes, set[i-1], set[i], first); problem != "" {
					t.Fatalf("seed %d, %v, %v equal, the first one wanted: %v: %v: %s", seed, spec, set, first, faults, problem)
				}
			}
			found[fmt.Sprint(faults)] = true
			kept[classOf(failure.NewScenario(faults...), set)] = true
			q.Add(literals...)
		}
		answers += len(found)
		if len(found) == 0 {
			t.Errorf("seed %d, %v, %v equal: no answer", seed, spec, set)
		}
		if len(found) == limit {
			continue
		}
		for sc := range spec.Each(w.Nodes) {
			if !w.Evaluate(sc).Holds(l) {
				continue
			}
			if !kept[classOf(sc, set)] {
				t.Fatalf("seed %d, %v, %v equal: no symmetric image of %v is a solution", seed, spec, set, sc)
			}
			if inExchangeOrder(sc, spec, w.Nodes, set[0], set[1], first) != "" {
				pruned++
			}
		}
	}
	if pruned < 100 {
		t.Errorf("%d solutions need a symmetric image, want at least 100", pruned)
	}
	if least := volume.Tiered(300, 1100, 3000); answers < least {
		t.Errorf("Solve found %d solutions, want at least %d", answers, least)
	}
}
