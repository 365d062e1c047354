package report

import (
	"reflect"
	"testing"

	"molly/dedalus"
	"molly/eval"
	"molly/failure"
	"molly/verify"
)

// A counterexample has its own tables and lineage, and the failure-free trace for comparison.
func TestCounterexampleEvidence(t *testing.T) {
	search, runs := searched(t, verify.Symbolic, 2)
	f := &filler{Search: search}
	good, err := f.execution(t.Context(), runs[0])
	if err != nil {
		t.Fatal(err)
	}
	bad, err := f.execution(t.Context(), runs[1])
	if err != nil {
		t.Fatal(err)
	}
	if reflect.DeepEqual(bad.Tables, good.Tables) {
		t.Error("the counterexample has the tables of the failure-free run")
	}
	if len(bad.Lineage.Whole.Nodes) == 0 {
		t.Error("the counterexample has no lineage")
	}
	if sent := bad.Before.Messages; len(sent) != 2 || sent[0].Lost || sent[1].Lost {
		t.Errorf("the failure-free trace has %+v, want two delivered messages", sent)
	}
}

// The page shows the earliest firings of a rule, and counts all.
func TestLateFiringsAreOnlyCounted(t *testing.T) {
	const rounds = 60
	p, found := dedalus.ParseString("many.ded", `p("a", 1)@1..; p("a", 2)@1..; p("a", 3)@1..; q(N, X) :- p(N, X);`)
	if p == nil {
		t.Fatal(found)
	}
	e, err := eval.New(p.Datalog(), []string{"a"}, eval.Options{})
	if err != nil {
		t.Fatal(err)
	}
	run, err := e.Run(t.Context(), failure.Spec{EOT: rounds}, nil)
	if err != nil {
		t.Fatal(err)
	}
	list, omitted, err := firings(t.Context(), run)
	if wholeRounds := (maxFirings + 2) / 3; err != nil || len(list) != 3*wholeRounds {
		t.Fatalf("%d firings are listed; error %v", len(list), err)
	}
	if rules := new(shared).rules(list, omitted); rules[0].Count != 3*rounds {
		t.Errorf("the rule fires %d times, want %d", rules[0].Count, 3*rounds)
	}
}
