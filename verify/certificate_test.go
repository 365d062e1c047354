package verify

import (
	"context"
	"fmt"
	"testing"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/dev/randprog"
	"molly/internal/proof/trusted/certify"
)

// hasCertificate makes a certificate of a verdict, writes it, reads it again and checks
// it.
func hasCertificate(t randprog.Task, outcomes Outcomes, v *Verdict) error {
	p, diagnostics := dedalus.ParseString("random.ded", t.Source)
	if diagnostics.HasErrors() {
		return fmt.Errorf("%v", diagnostics)
	}
	ctx := context.Background()
	c, err := Certificate(ctx, p, Options{Spec: t.Spec, Nodes: t.Nodes, Outcomes: outcomes, satSweepAlways: len(t.Source)%2 == 0}, v)
	if err != nil {
		return err
	}
	read, err := certify.Parse(c.Bytes())
	if err != nil {
		return err
	}
	return certify.Check(ctx, p, read, nil)
}

// A world's space lacks the facts of a larger failure model, so it must not prune that model's proof.
func TestWorldCertificateForOtherBounds(t *testing.T) {
	p, _ := dedalus.ParseString("heartbeats.ded", heartbeats)
	o := Options{Spec: failure.Spec{EOT: 6, EFF: 2}, Nodes: []string{"a", "b"}, satSweepAlways: true}
	w, err := NewSearchWorld(t.Context(), p.Datalog(), o)
	if err == nil {
		_, err = w.Verify(t.Context(), o)
	}
	if err != nil {
		t.Fatal(err)
	}
	for ; o.Spec.EFF <= 3; o.Spec.EFF++ {
		v, err := Verify(t.Context(), p.Datalog(), o)
		if err != nil || v.Kind != Certified {
			t.Fatalf("got %v, %v", v, err)
		}
		c, err := w.Certificate(t.Context(), p, v)
		if err == nil {
			err = certify.Check(t.Context(), p, c, nil)
		}
		if err != nil {
			t.Errorf("%v: %v", o.Spec, err)
		}
	}
}
