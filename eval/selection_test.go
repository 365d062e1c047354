package eval_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/dedalus/datalog/naive"
	"molly/eval"
	"molly/failure"
	"molly/internal/dev/volume"
)

// wideChoice has side² options for each of two groups, which are derived from the largest down.
func wideChoice(t *testing.T, side int, faults []failure.Fault) (*datalog.Program, failure.Spec, failure.Scenario) {
	source, found := dedalus.ParseString("wide.ded", fmt.Sprintf(`
		number("a", %d)@1; group("a", "x")@1; group("a", "y")@1;
		number(N, K - 1) :- number(N, K), K > 1;
		drawn(N, G, choose<J>, choose<K>) :- group(N, G), number(N, J), number(N, K);`, side))
	if source == nil {
		t.Fatal(found.Errors())
	}
	spec := failure.Spec{EOT: 1}
	p, err := source.Datalog().WithScenario([]string{"a"}, spec, faults)
	if err != nil {
		t.Fatal(err)
	}
	spec.Inputs = p.Choices()
	sc, err := spec.Inputs.FindAll(faults)
	if err != nil {
		t.Fatal(err)
	}
	return p, spec, sc
}

func runWideChoice(t *testing.T, p *datalog.Program, spec failure.Spec, sc failure.Scenario) *eval.Run {
	e, err := eval.New(p, []string{"a"}, eval.Options{})
	if err != nil {
		t.Fatal(err)
	}
	run, err := e.Run(t.Context(), spec, sc)
	if err != nil {
		t.Fatal(err)
	}
	return run
}

func TestWideChoiceAgreesWithReference(t *testing.T) {
	const side = 7
	random := rand.New(rand.NewPCG(1, 1))
	for range volume.Tiered(6, 20, 20) {
		var faults []failure.Fault
		for range random.IntN(5) { // some are not valid options
			name := fmt.Sprintf(`a chooses drawn("a", %q, %d, %d)`, "xy"[random.IntN(2):][:1], 1+random.IntN(side+1), 1+random.IntN(side))
			faults = append(faults, failure.Choose(name, 0, 1))
		}
		p, spec, sc := wideChoice(t, side, faults)
		reference, err := naive.Run(p, []string{"a"}, spec, sc)
		if err != nil {
			t.Fatal(err)
		}
		run := runWideChoice(t, p, spec, sc)
		drawn, _ := p.Lookup("drawn")
		var got [][]datalog.Value
		for _, f := range run.At(drawn, 1) {
			got = append(got, run.Args(f))
		}
		slices.SortFunc(got, datalog.CompareTuples)
		if want := reference.At(drawn, 1); len(got) != 2 || !slices.EqualFunc(got, want, slices.Equal) {
			t.Errorf("%v draws %v, want %v", sc, got, want)
		}
	}
}

func TestChoiceIsLinear(t *testing.T) {
	const side, options = 60, 2 * 60 * 60
	p, spec, sc := wideChoice(t, side, []failure.Fault{failure.Choose(`a chooses drawn("a", "x", 40, 2)`, 0, 1)})
	if firings := runWideChoice(t, p, spec, sc).Firings(); firings > 5*options {
		t.Errorf("%d options take %d firings", options, firings)
	}
}
