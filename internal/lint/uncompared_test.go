package lint_test

import (
	"slices"
	"testing"
)

func TestUncompared(t *testing.T) {
	const base = `// molly: eot=5 eff=2 crashes=0 nodes=a,b
may get("a")@1..2;
read("b", C)@async :- get(C); result(C, 1)@async :- read(_S, C); floor(S, 1) :- read(S, _);
`
	for rules, want := range map[string]bool{
		"never(C) :- result(C, V), floor(_, F), V < F;":              true,
		"never(C) :- result(C, V), floor(_, F), V < F; ghost floor;": false,
		"never(C) :- result(C, _), floor(S, _), C != S;":             false,
	} {
		if codes, found := codesOf(t, base+rules); slices.Contains(codes, "vacuous") != want {
			t.Errorf("%s: got %v", rules, found)
		}
	}
}
