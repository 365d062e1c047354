package sweep

import (
	"testing"

	"molly/dedalus"
	"molly/verify"
)

func TestAProofDecidesACellAtASizeLimit(t *testing.T) {
	p, problems := dedalus.Loader{}.ParseString("misses.ded", `
		persistent misses(N, K) key(N) default 0;
		ping("b")@async :- member("a", "a");
		misses("b", (K + 1) % 12)@next :- misses("b", K), notin ping("b");
		never("two values") :- misses(N, K), misses(N, L), K < L;`)
	if p == nil {
		t.Fatal(problems)
	}
	o := Options{MaxEOT: 200, Verify: verify.Options{Nodes: []string{"a", "b"}, MaxFacts: 8000}, Source: p.Datalog()}
	s, err := New(p.Datalog(), o)
	if err != nil {
		t.Fatal(err)
	}
	spec := s.spec(200, 199, 0)
	if _, err := s.horizons.Verify(t.Context(), spec); !IsBound(err) {
		t.Fatalf("the shared evaluation returns %v, want a size limit", err)
	}
	if c, err := s.decide(t.Context(), spec); err != nil || c.Answer != Holds {
		t.Errorf("got %v, %v; want a pass", c.Answer, err)
	}
}
