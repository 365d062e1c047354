package counter_test

import (
	"testing"

	"molly/dedalus"
	"molly/internal/spec/counter"
)

func TestRaisedByInput(t *testing.T) {
	const counts = "persistent n(N, K) key(N) default 0;  n(N, K + 1)@next :- go(N), n(N, K);\n"
	for trigger, want := range map[string]bool{
		`may go("a")@1..;`: true,
		`may tick(N) :- member(N, N);  go(N) :- tick(N);`: true,
		`go(N) :- boot(N);`:                                        true,
		`go(N) :- member(N, N) every 3;`:                           false,
		`may go(N)@async :- member(N, N);`:                         false,
		`may tick("a")@1..;  go(N) :- tick(N);  go(N) :- n(N, 1);`: false,
	} {
		p, problems := dedalus.ParseString("counts.ded", counts+trigger)
		if p == nil {
			t.Fatal(problems)
		}
		if got := counter.RaisedByInput(p.Datalog()); got != want {
			t.Errorf("RaisedByInput with %s = %t, want %t", trigger, got, want)
		}
	}
}
