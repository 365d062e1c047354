package verify

import (
	"fmt"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval/circuit"
)

func TestExercisedAnalyzesTheRulesOnce(t *testing.T) {
	const invariants = 50
	source := "persistent a, b;\na(\"n\", 0)@1;\nb(N, K) :- a(N, K);\n"
	for i := range invariants {
		source += fmt.Sprintf("never(\"i%[1]d\") :- a(N, %[1]d), notin b(N, %[1]d);\n", i)
	}
	parsed, found := dedalus.ParseString("s.ded", source)
	if found.HasErrors() {
		t.Fatal(found)
	}
	p, queries, exercised := parsed.Datalog(), 0, 0
	when := Exercised(p, circuit.New(), func(_ datalog.RelID, pattern Pattern) circuit.Lit {
		queries++
		if pattern.Matches([]datalog.Value{datalog.String("n"), datalog.Int(0)}) {
			return circuit.True
		}
		return circuit.False
	})
	for _, q := range p.Invariants() {
		if when(p.RulesOf(q)[0]) == circuit.True {
			exercised++
		}
	}
	if exercised != 1 || queries > 5*invariants {
		t.Errorf("%d invariants are exercised after %d queries, want 1 after at most %d", exercised, queries, 5*invariants)
	}
}
