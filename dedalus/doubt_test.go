package dedalus_test

import (
	"slices"
	"testing"

	"molly/dedalus"
)

// firstDoubt describes the first warning that can hide a violation, or returns "".
func firstDoubt(list dedalus.Diagnostics) string {
	for _, d := range list {
		if d.Class() == dedalus.Doubt {
			return d.Message + " (" + d.Pos.Short() + ")"
		}
	}
	return ""
}

func TestDoubt(t *testing.T) {
	const protocol = `// molly: nodes=shop,bank,repA
		put("shop", "k", "v")@1; got("bank", K, V)@async :- put(_S, K, V);
		waits("shop", "bank")@1; holds("shop", "bank")@1; forged("bank", "w")@1;
	`
	for text, want := range map[string]bool{
		`never(K) :- put(_, K, V)@1, got(_, V, K);`:                                  true,
		`never(K) :- member(_, N), got(K, N, _);`:                                    true,
		`never(K) :- put(_, K, V)@1, got(_, K, V);`:                                  false,
		`never(V) :- got(N, _, V), forged(N, V);`:                                    false,
		`never(A) :- waits(A, B), holds(B, A);`:                                      false,
		`never(K) :- got(N, K, V), got(N, V, K);`:                                    false,
		"// lint:ignore swapped intended\nnever(K) :- put(_, K, V)@1, got(_, V, K);": false,
		`may put("other", "k", "v")@1..2;`:                                           true,
		`ack(B)@async :- waits(S, B);`:                                               false,
		`never(K) :- got(N, K, "w");`:                                                false,
		`never(B) :- waits(S, B), forged(B, _);`:                                     false,
		`ack(S)@async :- waits(S, B);`:                                               true,
		`never(Bank) :- got(Bnak, _, V), forged(Bank, V);`:                           true,
		`never(Bank) :- got(Bank, _, V), forged(Bnak, V);`:                           true,
		`ack(Bank)@async :- got(Bnak, _, V), forged(Bank, V);`:                       true,
		`put("shp", "k", "v")@1;`:                                                    true,
		`ack("shpo")@async :- got(_N, _, _);`:                                        true,
		`limit("banks", 1)@1; limit("repB", 1)@1; limit("global", 1)@1;`:             false,
	} {
		p, found := dedalus.ParseString("spec.ded", protocol+text)
		if found.HasErrors() {
			t.Fatal(text, found)
		}
		// The protocol is incomplete, so some of its relations are unused.
		found = slices.DeleteFunc(found, func(d dedalus.Diagnostic) bool { return d.Code == "unread" })
		if got := firstDoubt(append(found, misplaced(p, p.Settings().Nodes)...)); (got != "") != want {
			t.Errorf("%s: got doubt %q", text, got)
		}
	}
}
