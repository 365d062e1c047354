package verify

import (
	"context"
	"math/rand/v2"
	"testing"

	"molly/eval"
	"molly/failure"
	"molly/hazard/solver"
	"molly/internal/dev/randprog"
	"molly/internal/dev/volume"
)

// Reusing the sweeper's solver to refute tuples does not change the first counterexample. The
// programs have too many scenarios for the sweeper to simulate all.
func TestSweptSearchRefutes(t *testing.T) {
	n := *programs / 5
	if volume.Reduced() {
		n = n * volume.Tiered(1, 3, 3) / 4
	}
	asked, refuted, broken := 0, 0, 0
	for seed := range uint64(n) {
		r := rand.New(rand.NewPCG(seed, 43))
		task := randprog.NewTask(r, randprog.Options{}, 5000)
		task.Spec = failure.Spec{EOT: 4 + r.IntN(2), EFF: 3 + r.IntN(2), Crashes: r.IntN(3)}
		o := Options{Spec: task.Spec, Nodes: task.Nodes, MaxFacts: 100_000}
		if r.IntN(8) == 0 {
			o.Solver = solver.Gophersat
		}
		plain, ok := groundedSearch(t, task, o)
		if !ok {
			continue
		}
		o.satSweepAlways = true
		swept, ok := groundedSearch(t, task, o)
		if !ok {
			continue
		}
		// Exclusions leave little to sweep in a small program, so start the sweeper's solver here.
		if _, _, err := swept.satSweep.some(t.Context(), nil, solver.Unlimited); err != nil {
			t.Fatal(err)
		}
		want, found, err := plain.firstOfAll()
		if err != nil {
			t.Fatal(err)
		}
		got, also, err := swept.firstOfAll()
		if err != nil || also != found || got.Compare(want) != 0 {
			t.Fatalf("seed %d: when swept %v %v %v, else %v %v\n%s", seed, got, also, err, want, found, task)
		}
		asked++
		if found {
			broken++
		} else if len(swept.query.bad) > 0 {
			refuted++
		}
	}
	t.Logf("%d programs asked about, %d refuted, %d broken", asked, refuted, broken)
	if asked < 10 || refuted == 0 || broken == 0 {
		t.Error("too little is compared")
	}
}

// groundedSearch returns a search with its space and query built, or false if that fails.
func groundedSearch(t *testing.T, p randprog.Task, o Options) (*search, bool) {
	t.Helper()
	s, err := newSearch(context.Background(), p.Program, o, eval.Options{MaxFacts: o.MaxFacts, SkipObservers: true})
	if err != nil {
		t.Fatal(err)
	}
	free, err := s.begin()
	if err == nil {
		err = s.ground(free)
	}
	return s, err == nil
}
