package claim

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/verify"
)

func load(t *testing.T, spec string) (*dedalus.Program, verify.Options) {
	t.Helper()
	p, problems := dedalus.ParseString("spec.ded", spec)
	if p == nil {
		t.Fatal(problems)
	}
	s, err := p.Setting(dedalus.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	return p, verify.Options{Spec: s.Spec, Nodes: s.Nodes}
}

// A statement about a whole relation must hold for each of its tuples, whichever clauses derive them.
func TestCountLimits(t *testing.T) {
	const (
		wholeOnce = "each tuple of p occurs at most once"
		firstOnce = "the may clause for p at spec.ded:2 allows each of its tuples once"
		bothOnce  = "each may clause for p at spec.ded:2 and spec.ded:3 allows each of its tuples once"
	)
	for clauses, want := range map[string][]string{
		`may p("a")@1..; | may p("b")@2..;`:           {wholeOnce},
		`may p("a")@1..; | may p("b")@2;`:             {wholeOnce},
		`may p(*, 1)@1..; | may p(*, 2)@1..;`:         {wholeOnce},
		`may p("a")@1..; | persistent p;`:             {wholeOnce},
		`may p("a", N)@async :- on(N) up to 1 times;`: {wholeOnce},
		`may p("a")@1..; | may p("b")@1.. up to 3 times;`: {
			firstOnce, "the may clause for p at spec.ded:3 allows each of its tuples 3 times",
		},
		`may p("a")@1..; may p("b")@1.. up to 3 times;`: {
			"the may clause for p at spec.ded:2:5 allows each of its tuples once",
			"the may clause for p at spec.ded:2:21 allows each of its tuples 3 times",
		},
		`may p("a")@1..; | may p("b")@1..2 up to 2 times;`: {firstOnce},
		`may p("a")@1..; | may p(N) :- on(N);`:             {firstOnce},
		`may p("a")@1..; | p(N) :- on(N);`:                 {firstOnce},
		`may p("a")@1..; | p("a")@1;`:                      {firstOnce},
		`may p("a")@1..; | may p(*)@1..;`:                  {bothOnce},
		`may p("a")@async :- on(N) up to 1 times;`:         {firstOnce + " per sender"},
	} {
		text := "// molly: nodes=a,b eot=6 eff=0\n" + strings.ReplaceAll(clauses, "|", "\n") + "\non(*)@1..;"
		p, o := load(t, text)
		_, limits := Limits(p.Datalog(), o.Spec)
		var got []string
		for _, limit := range limits {
			got = append(got, fmt.Sprint(limit))
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", clauses, got, want)
		}
	}
}

func TestCutoffsNameTheClauseIfOthersDiffer(t *testing.T) {
	p, o := load(t, `// molly: nodes=a,b eot=6 eff=0
		may p("a")@1..3;
		may p("b")@1.. up to 9 times;
		may q(*)@1..3;`)
	want := []string{
		"later inputs of p (may at spec.ded:2 ends at time 3)",
		"later inputs of q (may ends at time 3)",
		"more inputs of p (may at spec.ded:2 allows each tuple once)",
		"more inputs of q (may allows each tuple once)",
	}
	if got := Cutoffs(p.Datalog(), o.Spec); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
