package report

import (
	"reflect"
	"testing"

	"molly/verify"
)

// A counterexample has its own tables and lineage, and the failure-free trace for comparison.
func TestCounterexampleEvidence(t *testing.T) {
	search, runs := searched(t, verify.Symbolic, 2)
	f := &filler{ctx: t.Context(), Search: search}
	good, err := f.execution(runs[0])
	if err != nil {
		t.Fatal(err)
	}
	bad, err := f.execution(runs[1])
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
