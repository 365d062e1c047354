package dedalus_test

import (
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
)

// Each diagnostic is reported for one program, and not for a similar correct one.
func TestDiagnosticsAndNearMisses(t *testing.T) {
	const restarts = "// molly: eot=6 eff=5 crashes=1 restarts=1 nodes=a,b\ngo(*)@1..; never(N) :- seen(N), seen(M), N < M;\n"
	for _, c := range []struct{ want, bad, good string }{
		{"invalid time 0", `p("a")@1..0;`, `p("a")@1..1;`},
		{
			"exempts every node",
			`p("a")@1; never(N) :- p(N), notin crash(N, _, _);`,
			`p("a")@1; never(N) :- p(N), notin crash(_, _, _);`,
		},
		{
			"a restart erases seen",
			restarts + `persistent seen; stop("b")@2; seen(N) :- go(N), notin stop(N);`,
			restarts + `persistent seen; seen(N)@next :- go(N), notin seen(N);`,
		},
		{
			"a restart erases seen",
			restarts + `persistent seen; seen("a") :- go(_);`,
			restarts + `persistent seen; seen("log") :- go(_);`,
		},
		{
			"[dropped]",
			`p("a")@1; q("a")@3..; never(N) :- p(N), q(N);`,
			`p("a")@5; q("a")@3..; never(N) :- p(N), q(N);`,
		},
	} {
		for src, want := range map[string]bool{c.bad: true, c.good: false} {
			p, found := dedalus.ParseString("t.ded", src)
			if p != nil {
				found = append(found, p.Findings()...)
			}
			has := slices.ContainsFunc(found, func(d dedalus.Diagnostic) bool { return strings.Contains(d.String(), c.want) })
			if has != want {
				t.Errorf("%s\n%q reported: %t, want %t\n%v", src, c.want, has, want, found)
			}
		}
	}
}

// The default invariant checks only relations whose tuples cannot be replaced or deleted.
func TestDefaultInvariantSkipsMutableRelations(t *testing.T) {
	p, found := dedalus.ParseString("t.ded", `persistent log, term(N, T) key(N), lock;
		log("a", 1)@1; term(N, T)@next :- log(N, T); lock("a")@1; delete lock(N)@next :- log(N, _);`)
	if p == nil {
		t.Fatal(found)
	}
	if d := p.Datalog(); len(d.Persistent) != 1 || d.Relations[d.Persistent[0]].Name != "log" {
		t.Errorf("got relations %v, want only log", d.Persistent)
	}
}

func TestMalformedReportsOnlySyntax(t *testing.T) {
	if found := dedalus.Malformed("t.ded", `p(X) :- q(Y); p( :- ; q("a")@@1;`); len(found) != 2 {
		t.Errorf("got %v, want two syntax errors", found)
	}
}

// A claim that is named like a node is not checked, so the program must not pass.
func TestClaimNamedLikeANode(t *testing.T) {
	for _, rule := range []string{`sometimes("a") :- p("b");`, `sometimes("a") :- p("a");`} {
		_, found := dedalus.ParseString("t.ded", `p("a")@1; p("b")@1; never(N) :- p(N), now(N, 2);`+rule)
		if found.HasErrors() || firstDoubt(found) == "" {
			t.Errorf("%s: got %v, want a doubt", rule, found)
		}
	}
}
