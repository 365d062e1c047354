package provenance_test

import (
	"strings"
	"testing"

	"molly/dedalus"
	"molly/eval"
	"molly/provenance"
)

// An input that the program of a single run does not list is possible all the same.
func TestUnlistedInputIsNotSupplied(t *testing.T) {
	program, problems := dedalus.ParseString("spec.ded", `// molly: nodes=a eot=3 eff=3
		on(*)@1..;
		may wake(N) :- on(N);
		fault spoil(N) :- on(N);`)
	if program == nil {
		t.Fatal(problems)
	}
	s, err := program.UnlistedSetting(dedalus.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	p, err := program.Datalog().WithScenario(s.Nodes, s.Spec, nil)
	if err != nil {
		t.Fatal(err)
	}
	evaluator, err := eval.New(p, s.Nodes, eval.Options{})
	if err != nil {
		t.Fatal(err)
	}
	run, err := evaluator.Run(t.Context(), s.Spec, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, tuple := range []string{`wake("a")@2`, `spoil("a")@2`} {
		goal, err := provenance.ParseGoal(p, s.Spec.EOT, tuple)
		if err != nil {
			t.Fatal(err)
		}
		g, err := provenance.Explain(t.Context(), run, nil, goal)
		if err != nil {
			t.Fatal(err)
		}
		if text := g.Text(provenance.TextOptions{}); !strings.Contains(text, "not supplied") || g.Check() != nil {
			t.Errorf("the explanation of %s is\n%s\nand its check gives %v", tuple, text, g.Check())
		}
	}
}
