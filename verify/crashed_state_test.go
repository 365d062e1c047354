package verify_test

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
	n, checked, warned := *verify.Programs/volume.Tiered(16, 2, 2), 0, 0
	for i := range n {
		seed := *verify.Seed + uint64(i)
		task := randprog.NewTask(rand.New(rand.NewPCG(seed, 11)), randprog.Options{Wide: i%2 == 1}, 200)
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
		want, wantErr := w.CrashedState(t.Context(), verify.Exhaustive)
		got, err := w.CrashedState(t.Context(), verify.Symbolic)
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
