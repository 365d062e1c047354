package verify

import (
	"testing"

	"molly/internal/base/meter"
)

// If IC3 reaches the search for witnesses first, the symbolic search waits, but only while IC3 runs.
func TestWitnessesGoToIC3(t *testing.T) {
	r := &race{turn: meter.Quantum, proof: searching}
	if r.symbolicTurn() == 0 {
		t.Fatal("the symbolic search waits in its last round, before IC3 has a proof")
	}
	r.claimWitnesses()
	if r.symbolicTurn() > 0 {
		t.Error("the symbolic search repeats the queries of IC3")
	}
	r.proof = withdrawn
	if r.symbolicTurn() == 0 {
		t.Error("the symbolic search waits although IC3 has ended without a verdict")
	}
}

// If the symbolic search gets there first, IC3 waits until that search ends.
func TestWitnessesGoToSymbolicSearch(t *testing.T) {
	r := &race{turn: meter.Quantum, proof: proved, witnessing: true, patience: meter.Second}
	r.claimWitnesses()
	if r.proofTurn() > 0 {
		t.Fatal("IC3 repeats the queries of the symbolic search")
	}
	if r.symbolicTurn() == 0 {
		t.Fatal("each strategy waits for the other")
	}
	r.ended = true
	if r.proofTurn() == 0 {
		t.Error("IC3 still waits after the symbolic search has ended")
	}
}
