package dedalus_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/dedalus/datalog/naive"
	"molly/failure"
)

func lowered(t *testing.T, text string) *datalog.Program {
	t.Helper()
	p, found := dedalus.ParseString("p.ded", text)
	if p == nil {
		t.Fatal(found)
	}
	if err := p.Datalog().Check(); err != nil {
		t.Fatal(err)
	}
	return p.Datalog()
}

func plainClauses(p *datalog.Program) (list []string) {
	for _, f := range p.Facts {
		list = append(list, p.FormatFact(f))
	}
	for i := range p.Rules {
		list = append(list, p.FormatRule(&p.Rules[i]))
	}
	return list
}

func TestNotationLowersToPlainRules(t *testing.T) {
	for _, c := range []struct{ text, plain string }{
		{ // the declaration can follow its uses
			`v(c: "x", n: "a", t: 1)@1; w(N, T) :- v(N, t: T), notin v(N, c: "y"), v(N); relation v(n, t, c);`,
			`v("a", 1, "x")@1; w(N, T) :- v(N, T, _), notin v(N, _, "y"), v(N, _, _);`,
		},
		{
			`p(N) :- q(N), (r(N) or s(N), (t(N) or notin u(N))), (v(N));`,
			`p(N) :- q(N), r(N), v(N); p(N) :- q(N), s(N), t(N), v(N); p(N) :- q(N), s(N), notin u(N), v(N);`,
		},
		{
			`m("b", _Sender)@async :- p(_, _Sender);`,
			`m("b", _Sender)@async :- p(_Sender2, _Sender);`,
		},
	} {
		if got, want := plainClauses(lowered(t, c.text)), plainClauses(lowered(t, c.plain)); !slices.Equal(got, want) {
			t.Errorf("%s\n got %q\nwant %q", c.text, got, want)
		}
	}
}

// Released programs can use the new keywords, and those that are planned, as names.
func TestNewKeywordsRemainNames(t *testing.T) {
	const text = `const K = 1; W("a", 1)@1; persistent W; stable W;
		W(W, X)@next :- W(W, X), notin W(W, 2), (X, W) < (3, "b");
		p(N, max<W>) :- W(N, W), (W + 1) * (W) > W, 1 > W, (count<M : W(N, M), M > W> - W) > (0 - W);
		may q(N, W) :- p(N, W), K > W up to 2 times;`
	want := strings.Join(plainClauses(lowered(t, strings.ReplaceAll(text, "W", "word"))), "\n")
	for _, word := range []string{"or", "relation", "transient", "within"} {
		got := strings.Join(plainClauses(lowered(t, strings.ReplaceAll(text, "W", word))), "\n")
		if got != strings.ReplaceAll(want, "word", word) {
			t.Errorf("with the name %s, the rules are\n%s", word, got)
		}
	}
}

// Many facts are stored without their syntax trees, which must not lose the names of their arguments.
func TestManyFactsWithNamedArguments(t *testing.T) {
	text := "relation p(node, low, high);"
	for i := range 150 {
		text += fmt.Sprintf(`p("a", high: %d, low: 0)@1;`, i+1)
	}
	p := lowered(t, text)
	if last := p.FormatFact(p.Facts[149]); last != `p("a", 0, 150)@1` {
		t.Errorf("the last fact is %s", last)
	}
	if got := p.Relations[0].Columns; !slices.Equal(got, []string{"node", "low", "high"}) {
		t.Errorf("the columns are %q", got)
	}
}

// The interpreter of internal/dev/sugar has no sums.
func TestSumOverBranches(t *testing.T) {
	const facts = `p("a", "x", 1)@1; p("a", "y", 1)@1; q("a", "y", 1)@1; q("a", "z", 10)@1; r("a", 1)@1; r("a", 2)@1;`
	for body, want := range map[string]int64{
		`(p(N, I, K) or q(N, I, K))`:                                        12, // y counts once
		`(p(N, I, K) or q(N, I, K)), r(N, _)`:                               24,
		`p(N, _, K), (K > 0 or r(N, K))`:                                    2,
		`(q(N, I, K), count<J : r(N, J)> > 1 or p(N, I, K), notin r(N, 3))`: 12,
	} {
		p := lowered(t, facts+"total(N, sum<K>) :- "+body+";")
		run, err := naive.Run(p, []string{"a"}, failure.Spec{EOT: 1}, nil)
		if err != nil {
			t.Fatal(err)
		}
		var got []int64
		for _, tuple := range run.Tuples {
			if p.Relations[tuple.Relation].Name == "total" {
				got = append(got, tuple.Args[1].Number())
			}
		}
		if !slices.Equal(got, []int64{want}) {
			t.Errorf("%s: got %v, want %d", body, got, want)
		}
	}
}

func TestRulesCiteTheirBranches(t *testing.T) {
	p := lowered(t, "p(N) :- (q(N)\n or r(N), (s(N) or t(N))\n or u(N));")
	var got []string
	for i := range p.Rules {
		got = append(got, fmt.Sprint(p.Rules[i].Origin(), " ", p.SourceRule(&p.Rules[i])))
	}
	want := []string{
		"p.ded:1:10 p(N) :- (q(N) or …);",
		"p.ded:2:12 p(N) :- (… or r(N), (s(N) or …) or …);",
		"p.ded:2:20 p(N) :- (… or r(N), (… or t(N)) or …);",
		"p.ded:3:5 p(N) :- (… or u(N));",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q", got)
	}
}

// A syntax error in a declaration must not make each premise that omits columns an error too.
func TestMalformedDeclarationIsTheOnlyError(t *testing.T) {
	const rules = `
		owner("s", "c")@1;
		never(S) :- owner(S);`
	for declaration, want := range map[string]int{
		"relation owner(server: node, client: string);": 1,
		"relation other(a b), owner(server, client);":   1,
		"relation other(server: node, owner: string);":  2,
	} {
		if _, found := dedalus.ParseString("p.ded", declaration+rules); len(found) != want {
			t.Errorf("%s: want %d diagnostics, got\n%v", declaration, want, found)
		}
	}
}
