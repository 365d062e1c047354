package decide

import (
	"errors"
	"testing"

	"molly/dedalus"
	"molly/internal/base/meter"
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

func TestTheAuditRejectsAFalseProof(t *testing.T) {
	for _, c := range []struct {
		name, spec string
		recovery   int
		internal   bool // otherwise the run replaces the proof
	}{
		{"safety", unsafeSpec, 0, true},
		{"progress", stuckSpec, 2, true},
		{"safety without a recovery time", unsafeSpec, prove.UnknownRecovery, true},
		{"progress without a recovery time", stuckSpec, prove.UnknownRecovery, false},
	} {
		s := withFalseProof(t, c.spec, c.recovery)
		s.audit(t.Context())
		if errors.As(s.known.err, new(*verify.InternalError)) != c.internal {
			t.Errorf("%s: got the error %v", c.name, s.known.err)
		}
		if b, _ := grade(s.problem.Problem, s.known.evidence, false); !c.internal && b != byRandom {
			t.Errorf("%s: got the basis %d, want a counterexample", c.name, b)
		}
	}
}
