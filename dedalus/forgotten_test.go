package dedalus_test

import (
	"strings"
	"testing"

	"molly/dedalus"
)

func messages(ds dedalus.Diagnostics) string {
	var list []string
	for _, d := range ds {
		list = append(list, d.Message)
	}
	return strings.Join(list, "; ")
}

func mustParse(t *testing.T, src string) *dedalus.Program {
	t.Helper()
	p, ds := dedalus.ParseString("t", src)
	if p == nil {
		t.Fatal(ds)
	}
	return p
}

// A relation is reported as forgotten only if it derives solely from one-time facts and its own
// persistence rule.
func TestForgotten(t *testing.T) {
	p := mustParse(t, `
// molly: eot=4 eff=2 crashes=1 restarts=1
stable disk;
peer("a", "b")@1; peer(N, M)@next :- peer(N, M);
disk("a", "b")@1; disk(N, M)@next :- disk(N, M);
always("a", "b")@1..; always(N, M)@next :- always(N, M);
learned("a", "b")@1; learned(N, M)@next :- learned(N, M); learned(N, N) :- boot(N);
once("a", "b")@1;
unread("a", "b")@1; unread(N, M)@next :- unread(N, M);
never(N) :- peer(N, M), disk(N, M), always(N, M), learned(N, M), once(N, M);
`)
	const want = "a restarted node loses peer, and no rule restores it; " +
		"a restart erases learned, which only invariants read, so a violation can go unnoticed"
	if got := messages(forgotten(p, 1)); got != want {
		t.Errorf("%q", got)
	}
	if got := messages(forgotten(p, 0)); got != "" {
		t.Errorf("%q where nothing comes back", got)
	}
	if got := messages(p.OwnHorizon()); got != want {
		t.Errorf("%q by the directive", got)
	}
}

// A latch is a relation that persists only so that post can negate it.
func TestLatched(t *testing.T) {
	const begin = `w("g", "a")@3; w("g", "b")@3; pre(G) :- w(G, _)@3; `
	const two = `two(G) :- w(G, N), w(G, M), N != M; `
	const keep = `two(G)@next :- two(G); `
	const post = `post(G) :- w(G, _)@3, notin two(G); `
	for src, found := range map[string]bool{
		begin + two + keep + post:                                                true,
		begin + two + post:                                                       false,
		begin + two + keep + post + `more(G) :- two(G);`:                         false,
		begin + two + keep + post + `more(G) :- w(G, _), notin two(G);`:          false,
		begin + two + keep + `post(G) :- w(G, _)@3, two(G);`:                     false,
		begin + two + keep + `post(G) :- w(G, _)@3, notin two(G)@4;`:             false,
		begin + two + keep + post + `two("h")@1;`:                                false,
		begin + two + keep + post + `may two("h")@1;`:                            false,
		begin + two + keep + post + `two(M)@async :- w(G, M), two(G)@1;`:         false,
		begin + two + `two(G)@next :- two(G), w(G, _);` + post:                   false,
		begin + keep + post + two + `two(G) :- w(G, "c"); post(G) :- w(G, "d");`: true,
	} {
		if got := messages(latched(mustParse(t, src))); (got != "") != found {
			t.Errorf("%s: %q", src, got)
		}
	}
}
