package prove

import (
	"context"
	"errors"
	"testing"

	"molly/eval/circuit"
	"molly/internal/base/meter"
	"molly/internal/proof/portfolio"
	"molly/internal/proof/trusted/proofcheck"
	"molly/internal/proof/trusted/sequential"
	"molly/internal/proof/validate"
)

const queuedDelivery = `queue m;  persistent got;  m("b")@async :- boot("a");  got(N)@next :- m(N);
	never("echo") :- got("a");`

func certificateBy(t *testing.T, engines portfolio.Selection) (*Certificate, func() error) {
	t.Helper()
	p, o := problem(t, queuedDelivery, "nodes=a,b crashes=0 async=reliable")
	o.engines = engines
	r, err := Prove(t.Context(), p.Datalog(), o)
	must(t, err)
	c := r.Certificate(p)
	return c, func() error { return c.Check(t.Context(), p) }
}

func TestEachKindOfCertificateIsValidated(t *testing.T) {
	withValidation(t)
	for _, engines := range []portfolio.Selection{
		portfolio.OnlyIC3, portfolio.OnlyEnumeration, portfolio.OnlySteps, portfolio.OnlyLemmas,
	} {
		validateClaim = validate.Check
		c, check := certificateBy(t, engines)
		must(t, check())
		validateClaim = func(_ context.Context, claim validate.Statement, _ meter.Work) validate.Result {
			if hasSystem := claim.System != nil; hasSystem == c.Interleaved {
				t.Errorf("provers %v: the claim has a system: %t", engines, hasSystem)
			}
			return validate.Result{Mismatch: errors.New("a contradicting run")}
		}
		wantRejection(t, check(), "a contradicting run")
	}
}

func TestAnEnumerationIsOnlyAHint(t *testing.T) {
	c, _ := certificateBy(t, portfolio.OnlyEnumeration)
	p, _ := problem(t, queuedDelivery, "nodes=a,b crashes=0 async=reliable")
	h := checkHints{options: c.Options()}
	incomplete := func(ctx context.Context, bad circuit.Lit) (sequential.States, error) {
		states, err := h.enumerate(ctx, bad)
		states.Count--
		return states, err
	}
	_, err := (*proofcheck.Proof)(c).Check(t.Context(), p, proofcheck.Hints{Observe: h.observe, Enumerate: incomplete})
	wantRejection(t, err, "not among the states")
}
