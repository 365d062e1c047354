package view

import (
	"slices"
	"testing"

	"molly/dedalus"
	"molly/eval"
	"molly/failure"
	"molly/internal/explain/support"
	"molly/provenance"
)

// In a program without negation, a tuple holds exactly if the faults spare one of its supports.
func TestSupportsAgreeWithRuns(t *testing.T) {
	program, found := dedalus.ParseString("relay", `
		log("a", 1)@1;
		log(N, P)@next :- log(N, P);
		log(M, P)@async :- log(N, P), member(N, M), M != N;
		echo("c", N)@async :- log(N, _), N != "c";
		both(C) :- echo(C, "a"), echo(C, "b"), log(C, _);`)
	if program == nil {
		t.Fatal(found)
	}
	nodes, spec := []string{"a", "b", "c"}, failure.Spec{EOT: 4, EFF: 2, Crashes: 1}
	evaluator, err := eval.New(program.Datalog(), nodes, eval.Options{})
	if err != nil {
		t.Fatal(err)
	}
	runOf := func(s failure.Scenario) *eval.Run {
		run, err := evaluator.Run(t.Context(), spec, s)
		if err != nil {
			t.Fatal(err)
		}
		return run
	}
	for _, text := range []string{`log("b", 1)@4`, `both("c")@4`} {
		goal, err := provenance.ParseGoal(program.Datalog(), spec.EOT, text)
		if err != nil {
			t.Fatal(err)
		}
		supports, complete, err := support.Enumerate(t.Context(), runOf(nil), support.Goal{goal.Fact}, maxSupport)
		if err != nil {
			t.Fatal(err)
		}
		if !complete || len(supports) < 3 {
			t.Fatalf("%s: %d supports", text, len(supports))
		}
		for scenario := range spec.Each(nodes) {
			spared := slices.ContainsFunc(supports, func(x support.Support) bool {
				return !slices.ContainsFunc(x.Falsifier(spec, nodes), func(f failure.Fault) bool {
					at, crashes := scenario.CrashTime(f.Node)
					return scenario.Has(f) || (f.Kind == failure.Crash && crashes && at <= f.Time)
				})
			})
			if holds := len(goal.Matches(runOf(scenario))) > 0; holds != spared {
				t.Fatalf("%s under %v: holds %v, but a support is spared: %v", text, scenario, holds, spared)
			}
		}
	}
}
