package dedalus_test

import (
	"testing"

	"molly/dedalus"
)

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
		`violation(N) :- got(N, _, _);`:                                              true,
		`wrong("lost write", N) :- got(N, _, _);`:                                    true,
		`size("all", count<K>) :- got(_, K, _);`:                                     false,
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
		if got := append(found, p.Misplaced(p.Settings().Nodes)...).Doubt(); (got != "") != want {
			t.Errorf("%s: got doubt %q", text, got)
		}
	}
}
