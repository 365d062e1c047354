package counter_test

import (
	"fmt"
	"testing"

	"molly/dedalus"
	"molly/internal/spec/counter"
)

func TestSequences(t *testing.T) {
	const sends = `m(N, K)@async :- n(N, K); `
	for text, want := range map[string]string{
		`n(N, K + 1)@next :- n(N, K), K < Max;`:                                "",
		sends + `n(N, K + 1)@next :- n(N, K), K < Max;`:                        "n Max;",
		sends + `n(N, K + 1)@next :- n(N, K); full(N) :- n(N, K), K > Max;`:    "n ;",
		sends + `up(N, K + 1) :- n(N, K), Max >= K; n(N, K)@next :- up(N, K);`: "n Max;",
		sends + `n(N, K + 1) :- n(N, K), K < Max;`:                             " Max;",
		sends + `n(N, K + 1) :- n(N, K), K < 3;`:                               "",
		`n(N, K + 1)@async :- n(N, K);`:                                        "n ;",
	} {
		p, found := dedalus.ParseString("spec.ded", text+` n("a", 0)@1; const Max = 3;`)
		if found.HasErrors() {
			t.Fatal(found)
		}
		got := ""
		for _, s := range counter.Sequences(p.Datalog()) {
			got += fmt.Sprintf("%s %s;", s.Store, s.Constant)
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}
