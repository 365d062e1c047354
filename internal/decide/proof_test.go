package decide_test

import (
	"context"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/internal/decide"
	"molly/verify"
)

// The client gives up only after several rounds of losses.
func TestClaimsRespectAGivenBound(t *testing.T) {
	const spec = `
		persistent want, got;
		want("c")@1;
		ping("s", C)@async :- want(C), notin got(C);
		got(C)@async :- ping(_, C);
		gives_up(C) :- want(C), notin got(C) after 6;
		never("unasked", C) :- got(C), notin want(C);
		sometimes("gives up") :- gives_up(_);`
	for bound, reached := range map[string]bool{"eff=0": false, "eff=5": false, "eff=6": true, "eot=6": false, "eot=7": true} {
		answer, err := decide.Decide(t.Context(), openProblem(t, "// molly: nodes=c,s "+bound+spec), decide.Options{Effort: 1})
		if err != nil {
			t.Fatal(err)
		}
		v := answer.Verdict
		if v.Grade().Passes() != reached || (reached && answer.Proof == nil) {
			t.Errorf("%s: got the grade %v and %q, but reached is %t", bound, v.Grade(), answer.NoProof, reached)
		}
		for _, claim := range v.PropertiesWith(verify.StatusReached) {
			if err := claim.Scenario.Admissible(v.Spec, v.Nodes); err != nil {
				t.Errorf("%s: %v", bound, err)
			}
		}
	}
}

func TestAProofWithoutARecoveryTimeCertifiesNoBounds(t *testing.T) {
	source, problems := dedalus.Loader{}.Load("../dev/bench/testdata/interleaved/quorum.ded")
	if source == nil {
		t.Fatal(problems)
	}
	p, err := decide.Open(source, dedalus.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	a, err := decide.Decide(ctx, *p, decide.Options{Progress: func(phase string) {
		if strings.HasSuffix(phase, decide.SearchingRecovery) {
			interrupt()
		}
	}})
	if err != nil || a.Eventual == nil || a.Proof != nil || a.Verdict.Grade() != verify.GradePass {
		t.Fatalf("got %+v, %v; want a pass with only Eventual", a, err)
	}
	if a.Verdict.Spec.EOT != 0 || decide.RunBounds(a).EOT == 0 || decide.Uncertified(a) == nil {
		t.Errorf("the verdict has the bounds %v, and runs have %v", a.Verdict.Spec, decide.RunBounds(a))
	}
}
