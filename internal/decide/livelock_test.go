package decide_test

import (
	"fmt"
	"testing"

	"molly/internal/dev/tier"

	"molly/internal/decide"
	"molly/internal/dev/volume"
	"molly/internal/explain/story"
	"molly/internal/explain/waits"
	"molly/verify"
)

func TestCounterexampleOfALivelockShowsItsLoop(t *testing.T) {
	tier.Slow(t, "takes seconds")
	loops := []struct{ period, growth int }{{3, 0}, {5, 1}, {40, 0}, {40, 1}}
	for _, c := range loops[:volume.Tiered(2, len(loops), len(loops))] {
		p := problemOf(t, fmt.Sprintf(`// molly: nodes=c,s
			persistent locked, granted, attempt(C, K) key(C);
			locked("s")@1;
			attempt("c", 0)@1;
			waits(C) :- attempt(C, _), notin granted(C);
			retry(C) :- waits(C) after %[1]d every %[1]d;
			attempt(C, K + %d)@next, acquire("s", C, K)@async :- retry(C), attempt(C, K);
			granted(C)@async :- acquire(S, C, _), notin locked(S);
			sometimes("retries") :- retry(_);
			transient waits;`, c.period, c.growth))
		answer, err := decide.Decide(t.Context(), p, decide.Options{})
		if err != nil {
			t.Fatal(err)
		}
		v := answer.Verdict
		if len(v.Properties) != 2 {
			t.Errorf("%+v: the verdict has the properties %v", c, v.Properties)
		}
		run, err := decide.Replay(t.Context(), p.Program, verify.Options{Nodes: v.Nodes, Spec: v.Spec}, v.Findings[0].Scenario)
		if err != nil {
			t.Fatal(err)
		}
		told, err := story.Tell(t.Context(), run.Run, run.Violated[0].Goal().Fact, waits.DefaultWork)
		if err != nil {
			t.Fatal(err)
		}
		if told.Loop == nil || told.Loop.Period != c.period || v.Spec.EOT > 5*c.period {
			t.Errorf("%+v: a run of %d rounds has the loop %+v", c, v.Spec.EOT, told.Loop)
		}
	}
}
