package verify_test

import (
	"errors"
	"testing"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/proof/trusted/certify"
	"molly/verify"
)

// A certificate for one invariant is invalid for another and for the whole program, even with a new seal.
func TestSelectionCannotBeWidened(t *testing.T) {
	whole, found := dedalus.ParseString("spec.ded", `
		ping("a", "b")@1;
		got(M, N)@async :- ping(N, M);
		never("stranger") :- got(_, N), N != "a";
		never("lost") :- now("b", 2), notin got("b", _);`)
	if whole == nil {
		t.Fatal(found.Errors())
	}
	safe, err := whole.Select("stranger")
	if err != nil {
		t.Fatal(err)
	}
	o := verify.Options{Spec: failure.Spec{EOT: 2, EFF: 2}, Nodes: []string{"a", "b"}}
	v, err := verify.Verify(t.Context(), safe.Datalog(), o)
	if err != nil || v.Kind != verify.Certified {
		t.Fatalf("got %v, %v", v, err)
	}
	c, err := verify.Certificate(t.Context(), safe, o, v)
	if err == nil {
		err = certify.Check(t.Context(), safe, c, nil)
	}
	if err != nil {
		t.Fatal(err)
	}
	isInvalid := func(err error) bool { return errors.As(err, new(*certify.InvalidError)) }
	if err := certify.Check(t.Context(), whole, c, nil); !isInvalid(err) {
		t.Errorf("for the whole program, got %v", err)
	}
	for _, names := range [][]string{nil, {"lost"}, {"stranger", "lost"}, {"unknown"}} {
		forged := *c
		forged.Selected = names
		p, err := forged.Select(whole)
		if err == nil {
			err = certify.Check(t.Context(), p, &forged, nil)
		}
		if !isInvalid(err) {
			t.Errorf("for %q, got %v", names, err)
		}
	}
}
