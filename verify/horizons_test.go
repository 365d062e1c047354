package verify

import (
	"context"
	"errors"
	"math/rand/v2"
	"testing"

	"molly/eval"
	"molly/internal/dev/randprog"
	"molly/internal/dev/volume"
)

// Verdicts from a shared space agree with separate searches, for all bounds up to those of a random
// program.
func TestHorizons(t *testing.T) {
	ctx := context.Background()
	decided := map[Kind]int{}
	for i := range uint64(*programs / volume.Tiered(64, 16, 16)) {
		r := rand.New(rand.NewPCG(*seed+i, 6))
		task := randprog.NewTask(r, randprog.Options{}, 700)
		outcomes := Outcomes(i % 2)
		if i%3 == 2 {
			task = widen(r, task, 700)
		}
		o := Options{Spec: task.Spec, Nodes: task.Nodes, Outcomes: outcomes, MaxFacts: 300_000}
		o.Spec.EFF = o.Spec.EOT
		h, err := NewHorizons(t.Context(), task.Program, o)
		if err != nil {
			t.Fatal(err)
		}
		for eot := 1; eot <= task.Spec.EOT; eot++ {
			for eff := 0; eff <= eot; eff++ {
				for crashes := 0; crashes <= task.Spec.Crashes; crashes++ {
					o.Spec = task.Spec
					o.Spec.EOT, o.Spec.EFF, o.Spec.Crashes, o.Spec.Restarts = eot, eff, crashes, min(task.Spec.Restarts, crashes)
					alone, aloneErr := Verify(ctx, task.Program, o)
					if _, ok := errors.AsType[*eval.LimitError](aloneErr); ok {
						continue
					}
					shared, sharedErr := h.Verify(ctx, o.Spec)
					if got, want := outcome(shared, sharedErr), outcome(alone, aloneErr); got != want {
						t.Fatalf("seed %d, %v, outcomes %d: alone %s\nshared %s\n%s", *seed+i, o.Spec, outcomes, want, got, task)
					}
					if alone != nil {
						decided[alone.Kind]++
					}
				}
			}
		}
	}
	if least := volume.Tiered(10, 50, 50); decided[Certified] < least || decided[Counterexample] < least {
		t.Errorf("Verify decided %v, want at least %d of each verdict", decided, least)
	}
}
