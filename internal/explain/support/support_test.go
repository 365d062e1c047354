package support

import (
	"fmt"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
)

// quorum returns a run in which any two of three votes reach a goal.
func quorum(t *testing.T) (*eval.Run, Goal) {
	program, problems := dedalus.ParseString("quorum", `
	vote("l", N)@async :- boot(N), N != "l";
	elected(L) :- member(L, L), count<N : vote(L, N)> >= 2;`)
	if program == nil {
		t.Fatal(problems)
	}
	evaluator, err := eval.New(program.Datalog(), []string{"a", "b", "c", "l"}, eval.Options{})
	if err != nil {
		t.Fatal(err)
	}
	run, err := evaluator.Run(t.Context(), failure.Spec{EOT: 3, EFF: 2}, nil)
	if err != nil {
		t.Fatal(err)
	}
	elected, _ := run.Program().Lookup("elected")
	return run, Goal{{Relation: elected, Args: []datalog.Value{{}}}}
}

func TestQuorum(t *testing.T) {
	run, goal := quorum(t)
	list, complete, err := Enumerate(t.Context(), run, goal, 3)
	want := "[[O(a,l,1) O(b,l,1)] [O(a,l,1) O(c,l,1)] [O(b,l,1) O(c,l,1)]]"
	if fmt.Sprint(list) != want || !complete {
		t.Errorf("supports: %v, complete: %v, error: %v", list, complete, err)
	}
	list, complete, _ = Enumerate(t.Context(), run, goal, 2)
	if len(list) != 2 || complete {
		t.Errorf("with a limit of 2: %v, complete: %v", list, complete)
	}
	if cut, err := SmallestCut(t.Context(), run, goal, nil); len(cut.Faults) != 2 {
		t.Errorf("cut: %v, error: %v", cut.Faults, err)
	}
}

// Above the limits, one true support remains, and no figure claims that there is no cut.
func TestTooLarge(t *testing.T) {
	defer func(o eval.BuildOptions) { limited = o }(limited)
	limited.Round = func(int, *eval.Lineage, *circuit.Circuit) error { return errTooLarge }
	run, goal := quorum(t)
	if list, complete, err := Enumerate(t.Context(), run, goal, 3); fmt.Sprint(list) != "[[O(a,l,1) O(b,l,1)]]" || complete {
		t.Errorf("supports: %v, complete: %v, error: %v", list, complete, err)
	}
	if cut, err := SmallestCut(t.Context(), run, goal, nil); !cut.Unknown || err != nil {
		t.Errorf("cut: %+v, error: %v", cut, err)
	}
}

func TestSingleFaultCutAboveTheLimits(t *testing.T) {
	defer func(o eval.BuildOptions) { limited = o }(limited)
	limited.Round = func(int, *eval.Lineage, *circuit.Circuit) error { return errTooLarge }
	run, goal := quorum(t)
	run, err := run.Evaluator.Run(t.Context(), run.Spec, failure.NewScenario(failure.Omit("a", "l", 1)))
	if err != nil {
		t.Fatal(err)
	}
	if cut, err := SmallestCut(t.Context(), run, goal, nil); fmt.Sprint(cut.Faults) != "[O(b,l,1)]" {
		t.Errorf("cut: %+v, error: %v", cut, err)
	}
}
