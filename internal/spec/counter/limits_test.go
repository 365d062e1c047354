package counter_test

import (
	"strings"
	"testing"

	"molly/dedalus"
	"molly/internal/spec/counter"
	"molly/protocols"
)

func TestLimits(t *testing.T) {
	const grows = `n(N, K + 1)@next :- n(N, K), go(N); `
	for text, want := range map[string]string{
		`n(N, K + 1)@next :- n(N, K), K < Max;`:                                        "Max=3",
		`n(N, J)@next :- n(N, K), J == K + 1, Max + 1 > J;`:                            "Max=3",
		`n(N, K + 1)@next :- n(N, K), K < 3;`:                                          "K < 3 (spec.ded:1)",
		`n(N, K + 1) :- n(N, K), K < Max;`:                                             "Max=3",
		grows + `may go(N) :- n(N, K), 2 * K <= Max;`:                                  "Max=3",
		grows + `may go(N) :- n(N, K), K < Max; persistent n(N, max<K>);`:              "Max=3",
		grows + `go(N) :- n(N, _), notin full(N); full(N) :- n(N, K), K >= Max;`:       "Max=3",
		grows + `go(N) :- n(N, _), Max == 3;`:                                          "",
		grows + `go(N) :- n(N, _) after Max;`:                                          "",
		grows + `go(N) :- n(N, _), count<K : n(N, K)> < Max;`:                          "Max=3",
		`l(N, K + 1)@next :- n(N, _), K == count<I : l(N, I)>, K < Max; persistent l;`: "Max=3",
		`may l(N, V) :- n(N, V), count<I : l2(N, I)> < Max; l2(N, V)@next :- l(N, V);`: "Max=3",
		`q(N) :- n(N, _), count<M : member(N, M)> >= Max;`:                             "",
		grows + `go("a")@1; never(N) :- n(N, K), K > Max;`:                             "",
		`m(N) :- n(N, K), K < Max;`:                                                    "",
	} {
		p, found := dedalus.ParseString("spec.ded", text+` n("a", 0)@1; const Max = 3;`)
		if found.HasErrors() {
			t.Fatal(found)
		}
		if got := strings.Join(counter.Limits(p.Datalog()), ", "); got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func TestLimitsOfProtocols(t *testing.T) {
	for name, want := range map[string]string{
		"raft":        "MaxTerm=100, MaxIndex=100",
		"vr":          "MaxView=2",
		"election":    "MaxTerm=2",
		"multi-paxos": "MaxBallot=1000, MaxSlot=1000",
	} {
		p, found := dedalus.Loader{Library: protocols.Library()}.Load("consensus/" + name)
		if found.HasErrors() {
			t.Fatal(found)
		}
		if got := strings.Join(counter.Limits(p.Datalog()), ", "); got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}
