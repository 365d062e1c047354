package facts_test

import (
	"fmt"
	"testing"

	"molly/eval"
	"molly/internal/dev/runs"
	"molly/internal/facts"
)

// In register, b accepts version 2 at time 2, and rejects version 1 at time 3.
const register = `
persistent version(N, V) key(N);
version("b", 0)@1;
peer("a", "b")@1..;
write("a", 2)@1;
write("a", 1)@2;
put(M, V)@async :- write(N, V), peer(N, M);
newer(N, V) :- put(N, V), version(N, Old), V > Old;
version(N, V)@next :- newer(N, V);
never("two") :- version(_, 2);`

func history(t *testing.T, faults ...string) *facts.History {
	run := runs.Of(t, register, "a,b", 4, faults...)
	return facts.NewHistory(t.Context(), run, facts.NewSchema(run.Program()))
}

func TestSchemaClassifiesRelations(t *testing.T) {
	h := history(t)
	for i, name := range []string{"version", "peer", "write", "put", "newer"} {
		r, _ := h.Program.Lookup(name)
		var want [5]bool
		want[i] = true
		if got := [5]bool{h.Stored[r], h.Constant[r], h.Input[r], h.Sent[r], h.IsView(r)}; got != want {
			t.Errorf("%s is stored, constant, an input, sent, a view: %v, want %v", name, got, want)
		}
	}
}

func TestReplacedValue(t *testing.T) {
	h := history(t)
	old := h.Replaced(runs.Pattern(t, h.Run, "version b 2", 3))
	if old == nil || !old.Equal(runs.Pattern(t, h.Run, "version b 0", 2)) {
		t.Errorf("version 2 replaces %v, want version 0", old)
	}
}

func TestGuardLooksIntoViews(t *testing.T) {
	h := history(t)
	missing := runs.Pattern(t, h.Run, "version b 1", 4)
	closest := h.FailedAttempts(h.Writers(missing.Relation), missing)[0]
	g := h.RootGuard(closest, closest.Failed[0], 0)
	if got, want := fmt.Sprint(g.Source(), g.Values), "V > Old[[1] [2]]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestOnlyAcceptedMessageHasEffect(t *testing.T) {
	h := history(t)
	for time, want := range map[int]bool{2: true, 3: false} {
		put := h.Find(runs.Pattern(t, h.Run, "put b _", time))[0]
		if got := h.HasEffect(put, map[eval.FactID]bool{}); got != want {
			t.Errorf("the message of time %d has an effect: %v", time, got)
		}
	}
}

func TestDifferenceBeginsAtLostMessage(t *testing.T) {
	good, lossy := history(t), history(t, "omit=a:b:1")
	stored := good.Find(runs.Pattern(t, good.Run, "version b 2", 3))[0]
	origin := good.Run.Fact(facts.Compare(good, lossy).Trace(0, stored).End().Fact)
	if !origin.Equal(runs.Pattern(t, good.Run, "put b 2", 2)) {
		t.Errorf("the difference begins at %s", good.Program.FormatFact(origin))
	}
}

func TestCaptions(t *testing.T) {
	const source = `
	relation vote(to, last_term, op_number);
	persistent current_epoch(N, E) key(N) default 0;
	vote("a", 1, 1)@1;
	log(N, T, Nr + 1, LastLeader, E, Q) :- vote(N, T, Nr), member(N, LastLeader), current_epoch(N, E), Q == T + Nr;
	entry(M, N, T, T2) :- log(M, T, N, _, _, _), vote(M, T2, _);`
	run := runs.Of(t, source, "a", 2)
	schema := facts.NewSchema(run.Program())
	for name, want := range map[string]string{
		"vote":  "[to last_term op_number]",
		"log":   "[N last_term op_number last_leader epoch Q]",
		"entry": "[M op_number last_term T2]", // no name occurs twice
	} {
		r, _ := run.Program().Lookup(name)
		if got := fmt.Sprint(schema.Captions(r)); got != want {
			t.Errorf("Captions(%s) = %s, want %s", name, got, want)
		}
	}
}
