package guided_test

import (
	"testing"

	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/internal/dev/pairs"
	"molly/internal/dev/tier"
	"molly/internal/runs/guided"
	"molly/verify"
)

// These programs have so few runs that the search finds a violation if there is one.
func TestGuidedRunsAgreeUnderEveryPairOfSettings(t *testing.T) {
	tier.Slow(t, "many failure models")
	for _, source := range []string{
		`persistent got; m("b")@async :- boot("a"); got(N)@next :- m(N); never("twice") :- m(N), got(N);`,
		`persistent got; got("a")@async :- boot("b"); never("late") :- localtime("a", 2), notin got("a");`,
	} {
		p, problems := dedalus.ParseString("spec.ded", source)
		if p == nil {
			t.Fatal(problems)
		}
		for _, spec := range pairs.Specs(t) {
			spec.EOT, spec.EFF = 6, 5
			o := verify.Options{Spec: spec, Nodes: []string{"a", "b"}, NoMinimize: true}
			want, err := verify.Verify(t.Context(), p.Datalog(), o)
			if err != nil {
				t.Fatal(err)
			}
			search, err := guided.New(p.Datalog(), guided.Options{Options: o})
			if err != nil {
				t.Fatal(err)
			}
			violated, work := want.Kind == verify.Counterexample, meter.Second/500
			if violated {
				work = meter.Second
			}
			ctx, cancel := meter.WithLimit(t.Context(), work)
			found := search.Next(ctx)
			cancel()
			if violated != (found != nil) {
				t.Errorf("%s\nunder %v: the finding is %v, but the verdict is %v", source, spec, found, want.Kind)
			} else if found != nil {
				if run, err := replay(t.Context(), p.Datalog(), o, found.Faults); err != nil || run.Violated == nil {
					t.Errorf("%s\nunder %v: %v is no counterexample: %v", source, spec, found.Faults, err)
				}
			}
		}
	}
}
