package guided

import (
	"testing"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/meter"
)

// The first step would take minutes. It is charged and abandoned, and is no finding.
func TestLongStepIsAbandoned(t *testing.T) {
	p, found := dedalus.ParseString("long.ded", `n("a", 0)@1; n(N, X + 1) :- n(N, X), X < 1500;
		never("negative") :- n(N, X), n(N, Y), n(N, Z), X + Y + Z < 0;`)
	if p == nil {
		t.Fatal(found.Errors())
	}
	s, err := New(p.Datalog(), Options{Spec: failure.Spec{EOT: 2}, Nodes: []string{"a"}})
	if err != nil {
		t.Fatal(err)
	}
	if s.engine.MaxStepWork != maxStepWork {
		t.Fatalf("a step may take %d work", s.engine.MaxStepWork)
	}
	const limit = maxStepWork / 20
	s.engine.MaxStepWork = limit
	var work meter.Work
	ctx, cancel := meter.WithLimit(meter.Counting(t.Context(), &work), limit)
	defer cancel()
	if f := s.Next(ctx); f != nil || work < limit || work > 2*limit {
		t.Errorf("got the finding %v after %d work", f, work)
	}
}
