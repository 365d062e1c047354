package dedalus_test

import (
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
)

func TestRulesWithoutEffect(t *testing.T) {
	const frame = `// molly: eot=6 eff=3 crashes=0 nodes=a,b
may go("a")@1..3; node("a")@1..; never(N) :- p(N, 9);
`
	const (
		keyed    = `persistent p(N, X) key(N); p(N, X + 1)@next :- go(N), p(N, X); `
		removal  = `p(N, X)@next :- p(N, X), notin go(N); `
		keeps    = "keeps its tuples"
		updates  = "overwrites each update"
		removals = "undoes each removal"
	)
	for src, want := range map[string]string{
		`persistent p; p("a", 1)@1; ` + removal:                                                keeps,
		`stable persistent p(N, X) key(N); p("a", 1)@1; ` + removal:                            keeps,
		`ghost p; p("a", 1)@1; ` + removal:                                                     keeps,
		`p("a", 1)@1; p(N, X)@next :- p(N, X); ` + removal:                                     keeps,
		`persistent p; p("a", 1)@1; p(N, Y)@next :- p(N, X), Y == X, X > 0;`:                   keeps,
		`persistent p; p("a", 1)@1; q(N, X) :- p(N, X), notin go(N); p(N, X)@next :- q(N, X);`: keeps,
		`persistent p; p("a", 1)@1; delete p(N, X)@next :- p(N, X), go(N); ` + removal:         keeps,
		keyed + `p("a", 0)@1; ` + removal:                                                      keeps,
		keyed + `p("a", 0)@1..;`:                                                               updates,
		keyed + `p("a", 0)@1..6;`:                                                              updates,
		keyed + `p(*, 0)@1..;`:                                                                 updates,
		keyed + `p(N, 0) :- node(N);`:                                                          updates,
		keyed + `p(N, 0) :- member(N, _);`:                                                     updates,
		keyed + `p(N, 0) :- now(N, _);`:                                                        updates,
		`persistent p(N, max<X>); p(N, 3)@next :- go(N); p("a", 0)@1..;`:                       "",
		removal + `p("a", 0)@1..;`:                                                             removals,
		`persistent p; p("a", 1)@1..; delete p(N, X)@next :- p(N, X), go(N);`:                  removals,
		`p(N, 1)@next :- go(N), notin go(N);`:                                                  "never fires",
		`p(M, X)@async :- now(N, X), member(N, M), X < 2, X > 3;`:                              "X < 2 and X > 3",

		`persistent p; p("a", 1)@1; delete p(N, X)@next :- p(N, X), go(N); p(N, X)@next :- p(N, X), X > 0;`:       "",
		keyed + `p("a", 0)@1; p(N, X)@next :- p(N, X), X > 0;`:                                                    "",
		`persistent p(N, X) key(N); p("a", 1)@1; p("a", 2)@1; p(N, min<X>)@next :- p(N, X);`:                      "",
		`persistent p(N, max<X>); p("a", 1)@1; delete p(N, _)@next :- go(N); p(N, X)@next :- p(N, X), now(N, 2);`: "",
		`p("a", 1)@1; ` + removal:                                                  "",
		`persistent p; p("a", 1)@1; p(N, X)@next :- p(N, X);`:                      "",
		`persistent p; p("a", 1)@1; p(N, X + 1)@next :- p(N, X), go(N);`:           "",
		`persistent p; p("a", 1)@1; delete p(N, X)@next :- p(N, X), go(N);`:        "",
		`persistent p(N, max<X>) default 0; p(N, 3)@next :- go(N);`:                "",
		`persistent p(N, X) key(N) default 0; p(N, X + 1)@next :- go(N), p(N, X);`: "",
		keyed + `p("a", 0)@1;`:                                                     "",
		keyed + `p(N, 0) :- member(N, N), N == "a", notin node(N);`:                "",
		`persistent p; p("a", 1)@1; delete p(N, X)@next :- p(N, X), go(N); q(N, X) :- p(N, X), notin go(N); p(N, X)@next :- q(N, X);`: "",
		`ghost p; p("a", 1)@1..; delete p(N, _)@next :- go(N);`:                                                                       "this fact holds",
		`persistent p; p(*, 1)@1..; delete p(N, _)@next :- go(N);`:                                                                    "this fact holds",
		keyed + `p("a", 0)@1; p("a", 0)@5..;`:                                                                                         "",
		keyed + `p("a", 0)@1; p("a", 0)@5..6;`:                                                                                        "",
		keyed + `started("a")@2..; p(N, 0) :- node(N), notin started(N);`:                                                             "",
		keyed + `p(N, T) :- localtime(N, T), T == 1; // lint:file-ignore no-skew irrelevant here`:                                     "",
		keyed + `p("a", 0)@1..2;`:                                                                                                     "",
		keyed + `p("a", 0)@1; p("b", 0)@1..;`:                                                                                         "",
		keyed + `p(N, 0) :- boot(N);`:                                                                                                 "",
		keyed + `p(N, 0) :- now(N, T), T == 1;`:                                                                                       "",
		`const Bug = 0; p(N, 1)@next :- go(N), Bug == 1;`:                                                                             "",
	} {
		p, found := dedalus.ParseString("t.ded", frame+src)
		if p == nil {
			t.Errorf("%s: %v", src, found)
			continue
		}
		isOther := func(d dedalus.Diagnostic) bool { return d.Code != "no-effect" && d.Code != "misspelled" }
		if got := firstDoubt(slices.DeleteFunc(p.Findings(), isOther)); (got == "") != (want == "") || !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", src, got, want)
		}
	}
}

func TestInadmissibleFaults(t *testing.T) {
	for directive, want := range map[string]string{
		"eff=1 crashes=1 restarts=1":                               "no restart",
		"eff=2 crashes=1 restarts=1":                               "",
		"eff=1 crashes=0 delay=2":                                  "no delay",
		"eff=0 crashes=0 twice=yes":                                "no duplication",
		"eff=0 crashes=0 lossy=a->b":                               "no message loss",
		"eff=3 crashes=0 crashable=a":                              "no crash",
		"eff=3 crashes=1 crashable=b delay=1 twice=yes lossy=b->a": "",
		"eff=0 crashes=1":                                          "",
	} {
		p, found := dedalus.ParseString("t.ded", "// molly: eot=4 nodes=a,b "+directive+"\nnever(N) :- now(N, 9);")
		if p == nil {
			t.Fatalf("%s: %v", directive, found)
		}
		if got := firstDoubt(p.Findings()); (got == "") != (want == "") || !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %q, want %q", directive, got, want)
		}
	}
}
