package text

import (
	"strings"
	"testing"

	"molly/dedalus"
	"molly/internal/decide"
	"molly/verify"
	"molly/verify/prove"
)

func TestProofForSmallValues(t *testing.T) {
	program, found := dedalus.ParseString("terms.ded", `
		const Max = 9;
		persistent term(N, T) key(N) default 0;
		term(N, T + 1)@next :- term(N, T), T < Max;
		never("a term is lost") :- term(_, T), T < 0;
		never("too large") :- term(_, T), T > 20;
		sometimes("grows") :- term(_, 1);`)
	if found.HasErrors() {
		t.Fatal(found)
	}
	s := Subject{
		Files: []string{"terms.ded"}, Define: []string{"Max=9", "MaxLog=2"},
		Program: program.Datalog(), Nodes: []string{"a"},
	}
	worth := decide.Coverage{
		Results: []decide.Result{{Name: "a term is lost"}, {Name: "too large"}},
		Scope: &decide.Scope{
			Constants:  []string{"Max=3"},
			Proof:      &prove.Result{Options: prove.Options{Caps: prove.Caps{"term": 2}}},
			Properties: []string{"a term is lost", "grows"},
		},
	}
	var b strings.Builder
	p := &printer{w: &b}
	p.labelled("Proved", provedRuns(s, worth, nil))
	p.results(s, Search{Verdict: &verify.Verdict{}, Choice: &decide.Answer{}}, worth)
	const want = `Proved   every run, of any length, with Max=3, the cap term=2; larger values can have a bug
         molly prove terms.ded -D MaxLog=2 -D Max=3 --crashes 0 --nodes a ` +
		`--invariant 'a term is lost' --invariant grows --cap term=2

Property        Proved (small values)  Exact
a term is lost  proved: no violation   undecided
too large       -                      undecided
grows           reached                undecided
`
	if b.String() != want {
		t.Errorf("got:\n%s\nwant:\n%s", &b, want)
	}
}
