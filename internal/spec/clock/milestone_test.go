package clock_test

import (
	"testing"

	"molly/dedalus"
	"molly/internal/spec/clock"
)

func TestLastMilestone(t *testing.T) {
	const counter = `persistent e(N, K) key(N); e("a", 0)@1; `
	for _, c := range []struct {
		rules string
		want  int
	}{
		{`p(N) :- now(N, _);`, 1},
		{`p(N) :- now(N, 14);`, 14},
		{`p(N) :- now(N, T), T <= 14;`, 15},
		{`p(N) :- now(N, T), 14 <= T;`, 14},
		{`p(N) :- now(N, T), T != 14;`, 14},
		{`p(N) :- localtime(N, T), T > 100000;`, 100001},
		{`p(N) :- member(N, N), notin now(N, 14);`, 14},

		// Arithmetic.
		{`const Length = 7; p(N) :- now(N, T), T == 2 * Length;`, 14},
		{`p(N) :- now(N, T), T / 20 > 30;`, 620},
		{`p(N) :- now(N, T), T * T >= 200;`, 15},
		{`p(N) :- now(N, T), T % 30 == 0;`, 30},
		{`p(N) :- now(N, T), U == V + 1, V == T - 5, U == 10;`, 14},

		// Other relations.
		{`due("a", 14)@1..; p(N) :- now(N, T), due(N, T);`, 14},
		{`due("a", 14)@1..; p(N) :- now(N, T), notin due(N, T);`, 14},
		{`due("a", 7)@1; m("b", 2 * D)@async :- due(_N, D); p(N) :- m(N, D), now(N, T), T > D;`, 15},
		{`epoch(N, T / 7) :- now(N, T); p(N) :- epoch(N, 2);`, 14},
		{`m("b", T / 7)@async :- now(_N, T); lead("b", 2)@1..; p(N) :- m(N, E), lead(N, E);`, 14},
		{`persistent due; due(N, T + 20)@next :- go(N), now(N, T); p(N) :- due(N, D), now(N, T), T >= D;`, 21},
		{`persistent at; at(N, T)@next :- go(N), now(N, T); p(N) :- at(N, S), now(N, T), T - S > 20;`, 22},
		{`p(N) :- crash(N, _, C), now(N, T), T > C + 20;`, 22},
		{counter + `e(N, K + 1)@next :- e(N, K), K < 9; p(N) :- e(N, K), now(N, T), T == 5 * K;`, 45},

		// Times without a comparison.
		{`p("a")@14;`, 14},
		{`p(*)@14;`, 14},
		{`may p("a")@14..40;`, 14},
		{`p(N) :- go(N)@14, member(N, N);`, 14},

		// Numbers that no run must reach.
		{`p(N) :- now(N, _), size(N, S), S > 500; size("a", 900)@1;`, 1},
		{`const Slow = 0; p(N) :- now(N, T), T > 500, Slow == 1;`, 1},
		{`may p(N) :- now(N, T), T <= 500;`, 1},
		{`may p(*)@1..500;`, 1},
		{`p(N) :- now(N, T), T * T * T * T > 0;`, 1},
		{`ttl("a", 5)@1; ttl("a", 500)@1; at(N, T)@next :- now(N, T); p(N) :- at(N, T), ttl(N, L), _D == T + L;`, 1},
		{counter + `e(N, K + 1)@next :- e(N, K); p(N) :- e(N, K), now(N, T), T > K;`, 2},
		{`persistent at(N, T) key(N) default 900; at(N, T)@next :- go(N), now(N, T); p(N) :- at(N, _);`, 1},
		{counter + `e(N, K + 1)@next :- e(N, K); top("a", 3)@1; top(N, K + 5)@next :- e(N, K), top(N, M), K < M;
			p(N) :- now(N, _);`, 1},
	} {
		p, found := dedalus.ParseString("spec.ded", "// molly: nodes=a,b\n"+c.rules+` go("a")@1; never(N) :- p(N), go(N);`)
		if p == nil {
			t.Errorf("%s: %v", c.rules, found.Errors())
		} else if got := clock.LastMilestone(p.Datalog()); got.Time != c.want || !got.Pos.IsValid() {
			t.Errorf("LastMilestone(%s) = %+v, want time %d and a position", c.rules, got, c.want)
		}
	}
}
