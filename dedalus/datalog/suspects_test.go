package datalog_test

import (
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
)

func compiled(t *testing.T, source string) *datalog.Program {
	t.Helper()
	p, found := dedalus.ParseString("t.ded", source)
	if p == nil {
		t.Fatalf("%s\n%v", source, found)
	}
	return p.Datalog()
}

// Only these remainders cost a search.
func TestSignedRemainders(t *testing.T) {
	const facts = `up("a", 0)@1; up(N, X + 1)@next :- up(N, X); down("a", 5)@1; down(N, X - 1)@next :- down(N, X);`
	for rule, want := range map[string]bool{
		"p(N, X % 3) :- up(N, X);":                              false,
		"p(N, (X - 1) % 3) :- up(N, X);":                        true,
		"p(N, (X - 1) % 3) :- up(N, X), X > 0;":                 false,
		"p(N, (X - 1) % 3) :- up(N, X), X != 0;":                false,
		"p(N, (X - 2) % 3) :- up(N, X), X != 0;":                true,
		"p(N, (T - 1) % 3) :- now(N, T);":                       false,
		"p(N, X % 3) :- down(N, X);":                            true,
		"p(N, X % 3) :- down(N, X), 0 <= X;":                    false,
		"p(N, X) :- down(N, X), X % 2 == 0;":                    false,
		"p(N, X) :- down(N, X), X % 2 == 1;":                    true,
		"p(N, Y % 3) :- up(N, X), Y == 2 * X / 3;":              false,
		"p(N, Y % 3) :- up(N, X), up(N, Z), Y == X - Z;":        true,
		"p(N, 1) :- up(N, X), count<M : member(N, M)> % 2 > X;": false,
	} {
		if got := compiled(t, facts+rule).SignedRemainders() != nil; got != want {
			t.Errorf("SignedRemainders of %s: %t; want %t", rule, got, want)
		}
	}
}

// Only these parts cost a search.
func TestSeparableParts(t *testing.T) {
	const rest = `part item(R, V, _) of batch(R, V); log("a", 1, "x")@1; go("a", "b", 1)@1;
item(R, V, X)@async :- go(N, R, V), log(N, V, X), V > 0;`
	for header, want := range map[string]bool{
		"batch(M, W)@async :- go(S, M, W);":                      false,
		"batch(M, W)@async :- go(S, M, W), log(S, _, _), W > 0;": false,
		"batch(M, W)@async :- go(S, M, W), W > 1;":               true,
		"batch(M, W + 1)@async :- go(S, M, W);":                  true,
		"batch(M, W)@async :- go(S, M, W), notin log(S, W, _);":  true,
		"may batch(M, W)@async :- go(S, M, W);":                  true,
	} {
		if got := compiled(t, rest+header).SeparableParts(failure.Spec{}) != nil; got != want {
			t.Errorf("SeparableParts with %s: %t; want %t", header, got, want)
		}
	}
}
