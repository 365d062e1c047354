package decide

import (
	"errors"
	"testing"

	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/internal/spec/obstacle"
	"molly/verify"
	"molly/verify/prove"
)

// Each of these specs fails if any heartbeat is lost, so a few random runs refute it.
const (
	heartbeats = `// molly: nodes=a,b
		persistent suspects;
		beat("b")@async :- member("a", "a");
		suspects("b") :- now("b", T), T > 1, notin beat("b");`
	unsafeSpec = heartbeats + `never("suspicion", N) :- suspects(N);`
	stuckSpec  = heartbeats + `pre(N) :- member(N, N); post(N) :- member(N, N), notin suspects(N);`
)

// withFalseProof returns a search whose evidence is a proof of a faulty spec.
func withFalseProof(t *testing.T, text string, recovery int) *scheduler {
	t.Helper()
	source, problems := dedalus.ParseString("spec.ded", text)
	if problems.HasErrors() {
		t.Fatal(problems)
	}
	p, err := Open(source, dedalus.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	s := newScheduler(*p)
	s.known.proof = &prove.Result{Verdict: prove.Proved, Recovery: recovery}
	return s
}

func TestACounterexampleBesideAProofIsAnInternalError(t *testing.T) {
	s := withFalseProof(t, unsafeSpec, 0)
	s.race(t.Context(), meter.Second, fullPlan.without(wholeProof, safetyProof, scopeProofs, recoveryScopes))
	if err := newConclusion(s).conclude(t.Context(), Options{}); !errors.As(err, new(*verify.InternalError)) {
		t.Errorf("got %v, want an internal error", err)
	}
}

func TestTheAuditRejectsBoundsThatHideAViolation(t *testing.T) {
	const overflows = `// molly: nodes=a
		n("a", 1)@1; n(N, K * 2)@next :- n(N, K); never("zero") :- n(_, 0);`
	for _, spec := range []string{unsafeSpec, stuckSpec, overflows} {
		s := withFalseProof(t, spec, 0)
		s.known.proof = nil
		s.known.certify(&verify.Verdict{Kind: verify.Certified})
		s.audit(t.Context())
		if b, _ := grade(s.problem.Problem, s.known.evidence); b != byRandom {
			t.Errorf("got the basis %d, want a counterexample of\n%s", b, spec)
		}
	}
}

func TestAWithdrawnProofLeavesTheBoundsAndAsksForAReport(t *testing.T) {
	s := withFalseProof(t, heartbeats+`never("elsewhere", N) :- suspects(N), N != "b";`, 0)
	s.known.proof, s.known.recovers = nil, true
	why := obstacle.Withdrawn.Because(errors.New("a run is odd"))
	withdrawn := &prove.Result{Verdict: prove.Unknown, Obstacle: obstacle.Set{Proof: why}}
	s.known.part(s.problem.Program).noteWithdrawal(withdrawn)
	s.known.endAttempt(withdrawn, withdrawn)
	s.race(t.Context(), meter.Second/20, fullPlan.without(wholeProof, safetyProof, scopeProofs, recoveryScopes))
	c := newConclusion(s)
	if err := c.conclude(t.Context(), Options{}); err != nil {
		t.Fatal(err)
	}
	if a := c.answer(1); a.Verdict.Kind != verify.Certified || a.NoProof != why.Error() || s.known.provesSafety() {
		t.Errorf("got %v, and no proof because %s", a.Verdict.Kind, a.NoProof)
	}
}
