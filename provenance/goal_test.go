package provenance_test

import (
	"context"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/eval"
	"molly/failure"
	"molly/provenance"
)

const goalProgram = `
node("a", "b")@1; age("a", -7)@1;
log(N, X)@next :- node(N, X), age(N, _);
last(N) :- log(N, _);
`

func TestGoalWithNamedArguments(t *testing.T) {
	p, _ := dedalus.ParseString("goal.ded", `relation vote(node, term, choice); vote("a", 1, "b")@1;`)
	for text, want := range map[string]string{
		`vote("a", choice: "b")@2`: `vote("a", _, "b")@2`,
		`vote(term: 1)`:            `vote(_, 1, _)@3`,
		`vote("a", node: "b")`:     "column node is given twice",
		`vote(trem: 1)`:            "vote has no column trem",
		`vote("a", 1, "b", 2)`:     "vote has 3 columns, not 4",
	} {
		g, err := provenance.ParseGoal(p.Datalog(), 3, text)
		if (err == nil && p.Datalog().FormatFact(g.Fact) != want) || (err != nil && !strings.Contains(err.Error(), want)) {
			t.Errorf("%s: %v, %v", text, g, err)
		}
	}
}

func TestParseGoal(t *testing.T) {
	p, diagnostics := dedalus.ParseString("goal.ded", goalProgram)
	if p == nil {
		t.Fatal(diagnostics)
	}
	for _, c := range []struct {
		text string
		want string // the goal, or a part of the error
	}{
		{`log("a", "b")@2`, `log("a", "b")@2`},
		{` log ( "a" , _ ) @ 2 ; `, `log("a", _)@2`},
		{`log("a\"\n", "b")`, `log("a\"\n", "b")@3`},
		{`age("a", -7)`, `age("a", -7)@3`},
		{`age(_, - 7)@1`, `age(_, -7)@1`},
		{``, `expected a tuple such as log("b", 1)@3`},
		{`("a")`, `expected a tuple`},
		{`lgo("a", "b")`, `unknown relation lgo (did you mean log?)`},
		{`something("a")`, `unknown relation something; the relations are age, last, log, node`},
		{`crash("a", "b", 1)`, `the program does not read crash`},
		{`log`, `log is a relation; expected a tuple with 2 columns, such as log("a", _)@3`},
		{`age@2`, `age is a relation; expected a tuple with 2 columns, such as age("a", _)@3`},
		{`last`, `last is a relation; expected a tuple with 1 column, such as last(_)@3`},
		{`log()`, `log has 2 columns, not 0; for example, log("a", _)@3`},
		{`log("a")`, `log has 2 columns, not 1; for example, log("a", _)@3`},
		{`log("a", 3)`, `column 2 of log has type string, but 3 has type integer`},
		{`age("a", "x")`, `column 2 of age has type integer, but "x" has type string`},
		{`log(a, "b")`, `invalid value a: use double quotes`},
		{`log(NodeX, "b")`, `invalid value NodeX: use double quotes`},
		{`log('a', "b")`, `expected a value before "'a', \"b\")"`},
		{`log("a, "b")`, `expected a comma or ) after column 1`},
		{`log("a" "b")`, `expected a comma or ) after column 1`},
		{`age("a", 99999999999999999999)`, `99999999999999999999 is not a 64-bit integer`},
		{`log("a", "b")@0`, `time must be between 1 and 3, got 0`},
		{`log("a", "b")@4`, `time must be between 1 and 3, got 4`},
		{`log("a", "b")@x`, `expected a time from 1 to 3`},
		{`log("a", "b")@2 :- x`, `unexpected ":- x" after`},
	} {
		g, err := provenance.ParseGoal(p.Datalog(), 3, c.text)
		switch {
		case err != nil && !strings.Contains(err.Error(), c.want):
			t.Errorf("%s: the error is %q, without %q", c.text, err, c.want)
		case err == nil && p.Datalog().FormatFact(g.Fact) != c.want:
			t.Errorf("%s is read as %s", c.text, p.Datalog().FormatFact(g.Fact))
		}
	}
}

func FuzzParseGoal(f *testing.F) {
	p, _ := dedalus.ParseString("goal.ded", goalProgram)
	f.Add(`log("a", _)@2`)
	f.Add(`age("a", -7);`)
	f.Fuzz(func(t *testing.T, text string) {
		g, err := provenance.ParseGoal(p.Datalog(), 3, text)
		if err != nil {
			return
		}
		again, err := provenance.ParseGoal(p.Datalog(), 3, p.Datalog().FormatFact(g.Fact))
		if err != nil || p.Datalog().FormatFact(again.Fact) != p.Datalog().FormatFact(g.Fact) {
			t.Errorf("%q is read as %s, and that as %s: %v", text, p.Datalog().FormatFact(g.Fact), p.Datalog().FormatFact(again.Fact), err)
		}
	})
}

func TestRefusals(t *testing.T) {
	p, _ := dedalus.ParseString("goal.ded", goalProgram)
	ctx, spec := context.Background(), failure.Spec{EOT: 3}
	ev, err := eval.New(p.Datalog(), []string{"a", "b"}, eval.Options{SkipObservers: true})
	if err != nil {
		t.Fatal(err)
	}
	run, _ := ev.Run(ctx, spec, nil)
	other, _ := ev.Space(ctx, failure.Spec{EOT: 2})
	early, _ := provenance.ParseGoal(p.Datalog(), 3, `last("a")@2`)
	late, _ := provenance.ParseGoal(p.Datalog(), 3, `last("a")`)
	if _, err := provenance.Explain(ctx, run, nil, early); err == nil || !strings.Contains(err.Error(), "only at EOT") {
		t.Errorf("a relation that was left out is explained: %v", err)
	}
	if _, err := provenance.Explain(ctx, run, nil, late); err != nil {
		t.Error(err)
	}
	if _, err := provenance.Explain(ctx, run, other, late); err == nil || !strings.Contains(err.Error(), "⟨2,0,0⟩") {
		t.Errorf("the space of another specification is taken: %v", err)
	}
	if _, err := provenance.Explain(ctx, run, nil, provenance.Goal{Relation: 99}); err == nil {
		t.Error("a goal of no relation is taken")
	}
	ended, cancel := context.WithCancel(ctx)
	cancel()
	if _, err := provenance.Explain(ended, run, nil, late); err == nil {
		t.Error("Explain goes on after its context has ended")
	}
}
