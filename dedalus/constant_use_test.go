package dedalus_test

import (
	"testing"

	"molly/dedalus"
)

func TestConstantUses(t *testing.T) {
	for rule, want := range map[string]dedalus.ConstantUse{
		`m(N, X) :- n(N, X), K == 3;`:                       dedalus.OtherUse,
		`m(N, X) :- n(N, X), K > 1;`:                        dedalus.OtherUse,
		`m(N, X) :- n(N, X), X != K;`:                       dedalus.OtherUse,
		`m(N, K) :- n(N, _);`:                               dedalus.OtherUse,
		`never("large", N) :- n(N, X), X > K;`:              dedalus.OtherUse,
		`m(N, X) :- n(N, X), X < K;`:                        dedalus.SizeUse,
		`m(N, X + K) :- n(N, X);`:                           dedalus.SizeUse,
		`m(N, Y) :- n(N, X), Y == X + K;`:                   dedalus.SizeUse,
		`m(N, T) :- n(N, X), now(N, T), X < K;`:             dedalus.SizeUse,
		`m(N, X) :- n(N, X) after K;`:                       dedalus.DurationUse,
		`m(N, X) :- n(N, X), X < K every K;`:                dedalus.DurationUse,
		`m(N, T + K) :- n(N, _), localtime(N, T);`:          dedalus.DurationUse,
		`m(N, X) :- n(N, X), localtime(N, T), T - X > 2*K;`: dedalus.DurationUse,
	} {
		p, found := dedalus.ParseString("spec.ded", `const K = 3; n("a", 0)@1..; `+rule)
		if p == nil {
			t.Fatal(found)
		}
		if got := p.Constants()[0].Use; got != want {
			t.Errorf("%s: got the use %d, want %d", rule, got, want)
		}
	}
}
