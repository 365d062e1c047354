package warn

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"molly/internal/dev/randprog"
	"molly/internal/dev/volume"
	"molly/verify"
)

// The check of crashed nodes' state gives the same warning with the space of a search as with an
// enumeration.
func TestCrashedStateReusesTheSpace(t *testing.T) {
	n, checked, warned := volume.Tiered(40, 300, 3000), 0, 0
	for seed := range uint64(n) {
		task := randprog.NewTask(rand.New(rand.NewPCG(seed, 11)), randprog.Options{Wide: seed%2 == 1}, 200)
		survivors, _ := task.Program.WithSurvivorsOnly(task.Nodes, task.Spec.Crashable.Has)
		if survivors == nil || task.Spec.Crashes == 0 {
			continue
		}
		w, err := verify.NewSearchWorld(t.Context(), task.Program, verify.Options{Spec: task.Spec, Nodes: task.Nodes, MaxFacts: 100_000})
		if err != nil {
			t.Fatal(err)
		}
		_, err = w.Verify(t.Context(), verify.Options{})
		if err != nil {
			continue // an overflow or a size limit
		}
		search := func(strategy verify.Strategy) ([]verify.Warning, error) {
			o := verify.Options{Spec: task.Spec, Nodes: task.Nodes, Strategy: strategy}
			c := &checker{Program: task.Program, Options: o, ctx: t.Context(), probed: w.Program(), world: w, lint: true}
			err := c.crashedState()
			return c.found, err
		}
		want, wantErr := search(verify.Exhaustive)
		got, err := search(verify.Symbolic)
		if fmt.Sprint(got, err) != fmt.Sprint(want, wantErr) {
			t.Fatalf("seed %d: %v, %v\nwant %v, %v\n%s", seed, got, err, want, wantErr, task)
		}
		checked, warned = checked+1, warned+len(got)
	}
	t.Logf("%d programs were checked, and %d have a warning", checked, warned)
	if n >= 25 && (warned == 0 || warned == checked) {
		t.Errorf("%d of %d programs have a warning, want some but not all", warned, checked)
	}
}
