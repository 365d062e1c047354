package decide_test

import (
	"context"
	"errors"
	"testing"

	"molly/internal/dev/tier"

	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/verify"
)

func givenProblem(t *testing.T, text string) decide.Problem {
	t.Helper()
	p, problems := dedalus.ParseString("t.ded", text)
	if p == nil {
		t.Fatal(problems)
	}
	s, err := p.UnlistedSetting(dedalus.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	return decide.Given(p.Datalog(), verify.Options{Spec: s.Spec, Nodes: s.Nodes})
}

func TestInputsAreListedOnce(t *testing.T) {
	p := givenProblem(t, `// molly: eot=6 eff=0 nodes=a
		persistent total(N, K) key(N) default 0;
		step("a", 1)@1..; step("a", 2)@1..;
		pick(N, K, choose<D>) :- total(N, K), step(N, D);
		total(N, K + D)@next :- pick(N, K, D);
		never("ten") :- total(_, 10);`)
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := decide.Listed(ended, p); !errors.Is(err, context.Canceled) {
		t.Fatalf("the listing ignores the context: %v", err)
	}
	// The cancellation is forgotten, but the list and the evaluation of a copy are kept.
	v, err := decide.Verify(t.Context(), p)
	if err != nil || v.Kind != verify.Counterexample {
		t.Fatalf("got %v, %v", v, err)
	}
	w, err := decide.SearchWorld(ended, p)
	if err != nil || w.Evaluated() == nil {
		t.Fatalf("the evaluation is lost: %v", err)
	}
	if listed, err := decide.Listed(ended, p); err != nil || listed.Program != w.Program() {
		t.Errorf("the inputs were listed again: %v", err)
	}
}

func TestPromptBoundsFollowAProofSoon(t *testing.T) {
	tier.Slow(t, "takes seconds")
	source, problems := dedalus.Loader{}.Load("testdata/poll.ded")
	if source == nil {
		t.Fatal(problems)
	}
	p, err := decide.Open(source, dedalus.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	var work meter.Work
	how := decide.Options{Prompt: true, Recovery: decide.BriefRecovery}
	a, err := decide.Decide(meter.Counting(t.Context(), &work), *p, how)
	if err != nil || a.WholeProof() == nil {
		t.Fatalf("no proof: %v", err)
	}
	if work > decide.DefaultEffort*meter.Second/4 {
		t.Errorf("it took %d units of effort", work/meter.Second)
	}
}
