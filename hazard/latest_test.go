package hazard

import (
	"context"
	"fmt"
	"testing"
	"time"

	"molly/eval/circuit"
	"molly/failure"
	"molly/hazard/solver"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
)

// The encoding must use the crash limit to bound the sum of crash times. Otherwise the solver takes
// minutes here.
func TestLatestOfMany(t *testing.T) {
	spec := failure.Spec{EOT: volume.Tiered(70, 200, 200), EFF: 1, Crashes: 3}
	c := circuit.New()
	var nodes []string
	var crashed, pairs []circuit.Lit
	for n := range 10 {
		node := fmt.Sprintf("n%d", n)
		var at []circuit.Lit
		for time := 1; time <= spec.EOT; time++ {
			at = append(at, c.Var(failure.CrashAt(node, time)))
		}
		nodes, crashed = append(nodes, node), append(crashed, c.Or(at...))
		for _, other := range crashed[:n] {
			pairs = append(pairs, c.And(other, crashed[n]))
		}
	}
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	defer cancel()
	for _, b := range backends {
		s := NewSearch(c, spec, nodes, b)
		s.Require(c.Or(pairs...))
		best, found, err := s.Best(ctx)
		want := failure.NewScenario(failure.CrashAt("n0", spec.EOT), failure.CrashAt("n1", spec.EOT))
		if err != nil || !found || best.Compare(want) != 0 {
			t.Errorf("%v: %v, %v, %v, want %v", b, best, found, err, want)
		}
	}
}

// Encoding a long run can be canceled without affecting later queries.
func TestLatestEndsWithContext(t *testing.T) {
	tier.Slow(t, "solves large problems")
	spec := failure.Spec{EOT: 3000, EFF: 1, Crashes: 2}
	c := circuit.New()
	nodes := []string{"a", "b", "c"}
	var crashed []circuit.Lit
	for _, node := range nodes {
		var at []circuit.Lit
		for time := 1; time <= spec.EOT/2; time++ {
			at = append(at, c.Var(failure.CrashAt(node, time)))
		}
		crashed = append(crashed, c.Or(at...))
	}
	s := NewSearch(c, spec, nodes, solver.Gini)
	s.Require(c.And(crashed[1], c.Or(crashed[0], crashed[2])))
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Millisecond)
	defer cancel()
	_, _, err := s.Best(ctx)
	if err == nil {
		t.Error("the search outlasted its context")
	}
	best, found, err := s.Best(t.Context())
	want := failure.NewScenario(failure.CrashAt("a", spec.EOT/2), failure.CrashAt("b", spec.EOT/2))
	if err != nil || !found || best.Compare(want) != 0 {
		t.Errorf("%v, %v, %v, want %v", best, found, err, want)
	}
}
