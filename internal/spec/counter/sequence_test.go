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

func TestIsLimited(t *testing.T) {
	for guard, want := range map[string]bool{"": false, ", K < 3": true, ", K < Max": true, ", K > Max": false} {
		text := `const Max = 3; n("a", 0)@1; n(N, K + 1)@async :- n(N, K)` + guard + ";"
		p, found := dedalus.ParseString("spec.ded", text)
		if found.HasErrors() {
			t.Fatal(found)
		}
		if got := counter.Sequences(p.Datalog())[0].IsLimited(); got != want {
			t.Errorf("%s: IsLimited = %t, want %t", text, got, want)
		}
	}
}
