package clock_test

import (
	"testing"

	"molly/dedalus"
	"molly/internal/spec/clock"
)

func TestReach(t *testing.T) {
	for _, c := range []struct {
		rules   string
		outlast bool // the integer 900
	}{
		{`p(N) :- v(N, X), X > 5;`, false},
		{`p(N) :- v(N, _) after 3 every 2;`, false},
		{`p(N) :- v(N, _), notin crash(N, N, _);`, false},
		{`p(N) :- v(N, X) after X;`, true},
		{`p(N) :- v(N, X), now(N, X);`, true},
		{`p(N) :- v(N, X), localtime(N, X);`, true},
		{`p(N) :- v(N, X), crash(N, _, X);`, true},
		{`v(N, X - 1)@next :- v(N, X), X > 0; p(N) :- v(N, 0);`, true},
		{`v(N, Y)@next :- v(N, X), X > 0, Y == X - 1; p(N) :- v(N, 0);`, true},
		{`s(N, sum<X>) :- v(N, X); p(N) :- s(N, 5);`, true},
	} {
		p, found := dedalus.ParseString("spec.ded", "// molly: nodes=a,b\n"+c.rules+` v("a", 900)@1; never(N) :- p(N);`)
		if p == nil {
			t.Errorf("%s: %v", c.rules, found.Errors())
		} else if got := clock.Reach(p.Datalog()); (got > 900) != c.outlast {
			t.Errorf("Reach(%s) = %d; want beyond 900: %v", c.rules, got, c.outlast)
		}
	}
}
