package decide

import (
	"fmt"
	"testing"

	"molly/dedalus"
)

func TestFirstSizeLimits(t *testing.T) {
	const constants = `const A = 6; const C = 2; const B = 20; n("a", 0)@1..; vote("a", "b")@1..;`
	for rules, want := range map[string]string{
		`m(N, X + A) :- n(N, X), X < B;`:                                  "[A=2 B=2]",
		`m(N, T + B) :- n(N, X), localtime(N, T), T > X + A;`:             "[A=4 B=14]",
		`m(N, T + B) :- n(N, X), localtime(N, T), T + C > X + A;`:         "[]",
		`m(N) :- n(N, _), B == 20 after A;`:                               "[]",
		`m(N) :- n(N, _), K == count<V : vote(N, V)>, K >= A, B > 1;`:     "[]",
		`m(N) :- vote(N, _), K == count<I : n(N, I)>, K >= A, B > 1;`:     "[A=2]",
		`m(N) :- n(N, _), A > 1; never("large") :- m(N), n(N, X), X > B;`: "[]",
	} {
		p, found := dedalus.ParseString("spec.ded", constants+rules)
		if p == nil {
			t.Fatal(found)
		}
		lowered, _ := sizeLimits(p, nil).settings()
		var got []string
		for _, k := range lowered {
			got = append(got, k.Name+"="+k.Value.String())
		}
		if fmt.Sprint(got) != want {
			t.Errorf("%s: got %v, want %s", rules, got, want)
		}
	}
}
