package dedalus_test

import (
	"slices"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
)

// The rules for parts exist only under an asynchronous network, whatever the program was prepared
// for before.
func TestPartsFollowTheFailureModel(t *testing.T) {
	source, found := dedalus.ParseString("parts.ded", `part entry(M, _) of batch(M);
		log("a", 1)@1;
		batch("b")@async :- log("a", _);
		entry("b", X)@async :- log("a", X);`)
	if source == nil {
		t.Fatal(found)
	}
	rounds := failure.Spec{EOT: 4, EFF: 3}
	paused := rounds.WithAsync()
	paused.Pauses = 1
	p := source.Datalog()
	for _, spec := range []failure.Spec{rounds, rounds.WithAsync(), rounds, rounds.WithAsync(), paused, paused} {
		var err error
		if p, err = p.WithChoices(t.Context(), []string{"a", "b"}, spec); err != nil {
			t.Fatal(err)
		}
		if err := p.WithPool(spec).Check(); err != nil {
			t.Fatal(err)
		}
		aborting := slices.DeleteFunc(slices.Clone(p.Rules), func(r datalog.Rule) bool { return !r.Aborts })
		if want := map[bool]int{true: 3}[spec.Async]; len(aborting) != want {
			t.Errorf("%d rules abort under %v, want %d", len(aborting), spec, want)
		}
	}
}
