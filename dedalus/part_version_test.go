package dedalus_test

import (
	"strings"
	"testing"

	"molly/dedalus"
)

func TestVersionJoinsPartsOnlyWithTheirHeader(t *testing.T) {
	const facts = `want("a", 1)@1;`
	const sender = `relation put(to, id), item(to, id, sent);
		part item(N, I, _) of put(N, I);
		put("b", I)@async, item("b", I, 7)@async :- want("a", I);`
	for _, c := range []struct{ body, want string }{
		{"put(N, 1), put(N, 2)", "put(N, 1, _), put(N, 2, _)"},
		{"item(N, 1, X), item(M, 1, X)", "item(N, 1, X, _), item(M, 1, X, _)"},
		{"put(N, I), item(M, I, 7)", "put(N, I, _), item(M, I, 7, _)"},
		{"put(N, _), item(N, _, 7)", "put(N, _, _), item(N, _, 7, _)"},
		{"put(N, I)@2, item(N, I, 7)", "put(N, I, _)@2, item(N, I, 7, _)"},
		{"put(N, I), notin item(N, I, _)", "put(N, I, Version), notin item(N, I, _, Version)"},
		{"put(N, id: I), item(N, I)", "put(N, id: I, sent2: Version), item(N, I, sent2: Version)"},
		{
			"put(N, 1), put(N, 2), item(N, 1, X), item(N, 2, X)",
			"put(N, 1, Version), put(N, 2, Version2), item(N, 1, X, Version), item(N, 2, X, Version2)",
		},
		{
			"put(N, I), (I > 1 or count<X : item(N, I, X)> < 2)",
			"put(N, I, Version), (I > 1 or count<X : item(N, I, X, Version)> < 2)",
		},
		{"(put(N, I) or want(N, I)), notin item(N, I, _)", ""},
	} {
		p, found := dedalus.ParseString("spec.ded", facts+sender+"never(N) :- "+c.body+";")
		if p == nil {
			t.Fatal(found.Errors())
		}
		clauses, _ := p.VersionParts(p.Datalog().Parts[0].Pos)
		fixed := facts + strings.Join(clauses, "\n")
		if _, got, _ := strings.Cut(strings.TrimSuffix(fixed, ";"), "never(N) :- "); got != c.want {
			t.Errorf("%s becomes %q, want %q", c.body, got, c.want)
		}
		if p, found := dedalus.ParseString("fixed.ded", fixed); p == nil {
			t.Errorf("%s: %v", fixed, found.Errors())
		}
	}
}
