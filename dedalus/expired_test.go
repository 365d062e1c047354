package dedalus_test

import (
	"slices"
	"testing"

	"molly/dedalus"
)

func TestExpiredPremises(t *testing.T) {
	const (
		protocol = `read("b", C)@async :- get(C); result(C)@async :- read(_S, C); asked(C) :- get(C);`
		once     = `may get("a")@1..4;`
		join     = `never(C) :- asked(C), result(C);`
	)
	for _, c := range []struct {
		name, text string
		warns      bool
	}{
		{"missing ghost", once + join, true},
		{"in a helper", once + `bad(C) :- asked(C), result(C); never(C) :- bad(C);`, true},
		{"repeated input", `may get("a")@1..4 up to 2 times;` + join, true},
		{"ghost", once + join + `ghost asked;`, false},
		{"persistent", once + join + `persistent asked;`, false},
		{"other cause", once + join + `result("a")@2;`, false},
		{"absolute time", once + `never(C) :- asked(C)@1, result(C);`, false},
		{"mutual exclusion", once + `x(S) :- read(S, _); y(C) :- result(C); never(C) :- x(_), y(C);`, false},
	} {
		_, found := dedalus.ParseString("spec.ded", protocol+c.text)
		if found.HasErrors() {
			t.Fatal(c.name, found)
		}
		warns := slices.ContainsFunc(found, func(d dedalus.Diagnostic) bool { return d.Code == "lost-history" })
		if warns != c.warns {
			t.Errorf("%s: got warning %v", c.name, warns)
		}
	}
}
