package prove

import (
	"context"
	"errors"
	"reflect"
	"testing"

	"molly/circuit"
	"molly/internal/base/meter"
	"molly/internal/portfolio"
	"molly/verify/prove/internal/proofcheck"
	"molly/verify/prove/internal/sequential"
	"molly/verify/prove/internal/validate"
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
	_, err := c.proof().Check(t.Context(), p, proofcheck.Hints{Observe: h.observe, Enumerate: incomplete})
	wantRejection(t, err, "not among the states")
}

// The checker would ignore a field that is not copied, even if it is part of the claim.
func TestTheCheckerGetsEveryField(t *testing.T) {
	c := &Certificate{}
	fillFields(reflect.ValueOf(c).Elem())
	wantCopied(t, reflect.ValueOf(c).Elem(), reflect.ValueOf(c.proof()).Elem())
}

// fillFields gives each exported field a value other than its zero value.
func fillFields(v reflect.Value) {
	switch v.Kind() {
	case reflect.Struct:
		for field, value := range v.Fields() {
			if field.IsExported() {
				fillFields(value)
			}
		}
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fillFields(v.Elem())
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
	case reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int:
		v.SetInt(1)
	case reflect.String:
		v.SetString("x")
	}
}

func wantCopied(t *testing.T, from, to reflect.Value) {
	for field, value := range from.Fields() {
		copied := to.FieldByName(field.Name)
		switch {
		case !field.IsExported():
		case !copied.IsValid() || copied.IsZero():
			t.Errorf("%s.%s is not copied", from.Type(), field.Name)
		case reflect.Indirect(value).Kind() == reflect.Struct:
			wantCopied(t, reflect.Indirect(value), reflect.Indirect(copied))
		}
	}
}
