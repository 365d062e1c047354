package eval_test

import (
	"math/rand/v2"
	"testing"

	"molly/eval"
	"molly/eval/circuit"
	"molly/eval/satsweep"
	"molly/failure"
	families "molly/internal/dev/bench/programs"
	"molly/internal/dev/bundled"
	"molly/internal/dev/randprog"
	"molly/internal/dev/volume"
)

// Random programs are too small for long chains of exclusions, so this test uses the library.
func TestReducedLibraryAgreesWithRuns(t *testing.T) {
	reduced := 0
	for i, known := range volume.Every(6, bundled.Bounded()) {
		family, err := families.Library(known.Name)
		if err != nil {
			t.Fatal(err)
		}
		p, err := family.Parse()
		if err != nil {
			t.Fatal(err)
		}
		spec := failure.Spec{
			EOT: 7, EFF: 6, Crashes: 1 + i%2, Restarts: 1, Delay: i % 3, Twice: i%4 == 1, FIFO: i%5 == 2,
		}
		if p, err = p.WithChoices(t.Context(), family.Nodes, spec); err != nil {
			t.Fatal(err)
		}
		spec.Inputs = p.Choices()
		e, err := eval.New(p, family.Nodes, eval.Options{SATSweep: satsweep.Options{Ask: askGini}})
		if err != nil {
			t.Fatal(err)
		}
		space, err := e.Space(t.Context(), spec)
		if err != nil {
			t.Fatal(err)
		}
		r := space.Circuit.Reduction()
		if r == nil {
			continue
		}
		reduced++
		random := rand.New(rand.NewPCG(uint64(i), 1))
		for range volume.Tiered(5, 20, 300) {
			sc := randprog.Scenario(random, spec, family.Nodes)
			run, err := e.Run(t.Context(), spec, sc)
			if err != nil {
				t.Fatal(err)
			}
			if d := spaceDiffers(space, run); d != "" {
				t.Fatalf("%s: %s", known.Name, d)
			}
			want, got := space.Circuit.Evaluate(sc), r.Reduced.Evaluate(sc)
			for n := range r.Images {
				if l := circuit.Lit(2 * n); want.Holds(l) != got.Holds(r.Image(space.Circuit, l)) {
					t.Fatalf("%s under %v: node %d differs from its image", known.Name, sc, n)
				}
			}
			for _, pair := range r.Exclusions {
				if got.Holds(pair[0]) && got.Holds(pair[1]) {
					t.Fatalf("%s under %v: %v hold together", known.Name, sc, pair)
				}
			}
		}
	}
	if reduced < 3 {
		t.Errorf("only %d protocols were reduced", reduced)
	}
}
