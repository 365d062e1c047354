package clock_test

import (
	"slices"
	"testing"

	"molly/dedalus"
	"molly/internal/spec/clock"
)

func TestTimeouts(t *testing.T) {
	const counter = `persistent e(N, K) key(N) default 0; p(N) :- e(N, _); `
	for _, c := range []struct {
		rules string
		want  []int
	}{
		{`p(N) :- member(N, N) after 40 every 6;`, []int{6, 40}},
		{`wait("a", 25)@1..; p(N) :- wait(N, D) after D;`, []int{25}},

		// The clock.
		{`persistent due; due(N, T + 20)@next :- go(N), now(N, T); p(N) :- due(N, D), now(N, T), T >= D;`, []int{20}},
		{`persistent at; at(N, T)@next :- go(N), now(N, T); p(N) :- at(N, S), now(N, T), T - S > 20;`, []int{21}},
		{`m("b", T + 12)@async :- go(N), localtime(N, T); p(N) :- m(N, D), localtime(N, T), T < D;`, []int{12}},
		{`p(N) :- now(N, T), T > 100000;`, nil},
		{`const Slow = 0; p(N) :- now(N, T), T > 50, Slow == 1;`, nil},

		// Counters of rounds.
		{`left(N, 30)@next :- go(N); left(N, K - 1)@next :- left(N, K), K > 0; p(N) :- left(N, 0);`, []int{30}},
		{counter + `e(N, K + 1)@next :- e(N, K), notin go(N); p(N) :- e(N, K), K >= 35;`, []int{35}},
		{counter + `e(N, K + 1)@next :- e(N, K), member(N, N); p(N) :- e(N, 35);`, []int{35}},

		// Other counters.
		{counter + `may up(N) :- e(N, _); e(N, K + 1)@next :- up(N), e(N, K), K < 50;`, nil},
		{counter + `queue m; m("b")@async :- go(_N); e(N, K + 1)@next :- m(N), e(N, K), K < 50;`, nil},
		{counter + `top("a", 50)@1..; e(N, K + 1)@next :- e(N, K), top(N, M), K < M;`, nil},
	} {
		p, found := dedalus.ParseString("spec.ded", "// molly: nodes=a,b\n"+c.rules+` go("a")@1; never(N) :- p(N), go(N);`)
		if p == nil {
			t.Errorf("%s: %v", c.rules, found.Errors())
		} else if got := clock.Timeouts(p.Datalog()); !slices.Equal(got, c.want) {
			t.Errorf("Timeouts(%s) = %v, want %v", c.rules, got, c.want)
		}
	}
}
