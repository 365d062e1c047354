package dedalus

import (
	"strings"
	"testing"
)

func TestSuggestions(t *testing.T) {
	const common = `// molly: nodes=a,b,c
		persistent term(N, T) key(N); put("a", 1)@1; term("a", 1)@1; never(N) :- term(N, 5);`
	for clauses, want := range map[string]string{
		`term(N, 0) :- boot(N);`:                                        "add `default 0` to the declaration of term",
		`term(N, 0)@next :- boot(N), notin term(N, _);`:                 "add `default 0`",
		`term(N, 0) :- boot(N), put(N, _);`:                             "",
		`put(N, X)@next :- put(N, X), notin term(N, X);`:                "`delete put(…)@next",
		`put(N, X)@next :- put(N, X), term(N, X);`:                      "",
		`term(N, T)@next :- put(N, T), term(N, U), U < T;`:              "max<V>",
		`term(N, T)@next :- put(N, T), term(N, U), T <= U;`:             "min<V>",
		`term(N, T)@next :- put(N, T), term(N, U), T != U;`:             "",
		`n(N, count<X>) :- put(N, X); never(N) :- n(N, K), K > 1;`:      "n is only compared",
		`n(N, count<X>) :- put(N, X); term(N, K)@next :- n(N, K);`:      "",
		`put("b", 1)@1; put("c", 1)@1;`:                                 "write `*`",
		`put("b", 1)@1; put("c", 2)@1;`:                                 "",
		`persistent put; delete put(N, X)@next :- term(N, X);`:          "",
		`persistent v(N, max<X>) default 0; v(N, X)@next :- put(N, X);`: "",
		`never(N) :- put(N, _), count<X : put(N, X)> < 2;`:              "",
	} {
		p, found := ParseString("a.ded", common+clauses)
		if p == nil {
			t.Fatal(clauses, found)
		}
		got := p.Suggestions()
		if want == "" && len(got) > 0 || want != "" && (len(got) != 1 || !strings.Contains(got[0].Message, want)) {
			t.Errorf("%s: got %v, want %q", clauses, got, want)
		}
	}
}
