package counter_test

import (
	"fmt"
	"os"
	"slices"
	"testing"

	"molly/dedalus"
	"molly/internal/spec/counter"
)

func counters(t *testing.T, text string) (list []string) {
	t.Helper()
	p, found := dedalus.ParseString("spec.ded", text)
	if found.HasErrors() {
		t.Fatal(found)
	}
	for _, c := range counter.Find(p.Datalog()) {
		list = append(list, fmt.Sprint(c.Rule.Pos.Line, ": ", c.Rule.Vars[c.Variable], " in ", c.Result.Format(c.Rule.Vars)))
	}
	return list
}

func TestFind(t *testing.T) {
	for text, want := range map[string][]string{
		`n(N, K + 1)@next :- n(N, K);`:                             {"1: K in K + 1"},
		`n(N, J)@next :- n(N, K), J == 2 * K;`:                     {"1: K in 2 * K"},
		`n(M, K + 1)@async :- n(N, K), member(N, M);`:              {"1: K in K + 1"},
		`n(N, (K + 1) % 4)@next :- n(N, K);`:                       nil,
		`n(N, K - 1)@next :- n(N, K);`:                             nil,
		`n(N, K + 1) :- n(N, K), K < 9;`:                           nil,
		`m(N, K + 1) :- n(N, K);`:                                  nil,
		`n(N, K + 1)@next :- n(N, K), m(N, K + 1); m("a", 1)@1..;`: nil,
		`m(N) :- n(N, _) after 3;`:                                 nil,
	} {
		if got := counters(t, text+` n("a", 0)@1;`); !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

// Both protocols have several increments that only follow a counter.
func TestFindInProtocols(t *testing.T) {
	for name, want := range map[string][]string{
		"raft":       {"38: T in T + 1", "56: I in I + 1"},
		"multipaxos": {"29: B in (B / K + 1) * K + I", "65: S in S + 1"},
	} {
		text, err := os.ReadFile("../../runs/guided/testdata/" + name + ".ded")
		if err != nil {
			t.Fatal(err)
		}
		if got := counters(t, string(text)); !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}
