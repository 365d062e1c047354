package lint_test

import (
	"slices"
	"testing"
	"testing/fstest"

	"molly/dedalus"
)

// Each harmless warning has a twin that an ordinary slip can cause.
func TestOnlyAPossibleSlipIsADoubt(t *testing.T) {
	const frame = `// molly: nodes=a,b
		persistent got;  say("a", "x", "red")@1;
		got("b", X, C)@async :- say("a", X, C);
		never("unsaid", X) :- got(_, X, _), notin say("a", X, _)@1;
		`
	const timer = `left(N, K - 1)@next :- start(N, K); left(N, K - 1)@next :- left(N, K), K > 1, notin cancel(N);
		fired(N, 1) :- left(N, 1);`
	const timed = `include "timer.ded"; start("a", 2)@1; never("late", "x") :- fired(_, 2);`
	loader := dedalus.Loader{Library: fstest.MapFS{"timer.ded": {Data: []byte(timer)}}}
	for _, test := range []struct {
		code, text string
		want       dedalus.Class
	}{
		{"single-use", `never("y", X) :- got(_, X, Colour), notin say("a", X, _);`, dedalus.Harmless},
		{"single-use", `never("y", X) :- got(_, X, Colour), X != "red";`, dedalus.Doubt},
		{"single-use", `never("y", X) :- got(_, X, _), got(_, Y, _);`, dedalus.Doubt},
		{"single-use", `seen(N, X) :- got(N, X, Colour); never("y", X) :- seen(_, X), X == "y";`, dedalus.Doubt},
		{"unread", `total(N, 1, 2, 3) :- got(N, _, _);`, dedalus.Harmless},
		{"unread", `have(N, X, C) :- say(N, X, C);`, dedalus.Doubt},
		{"unread", `total("b", 1, 2, 3)@async :- say(_N, _, _);`, dedalus.Doubt},
		{"undefined", timed, dedalus.Harmless},
		{"undefined", timed + `stop("a")@2;`, dedalus.Doubt},
		{"undefined", timer + `start("a", 2)@1; never("late", "x") :- fired(_, 2);`, dedalus.Doubt},
		{"no-match", `vote(N, "Y") :- got(N, _, _); got(N, "x", "x")@next :- vote(N, "N");`, dedalus.Harmless},
		{"no-match", `vote(N, "Y") :- got(N, _, _); got(N, "x", "x")@next :- vote(N, "granted");`, dedalus.Doubt},
	} {
		p, found := loader.ParseString("spec.ded", frame+test.text)
		if p == nil {
			t.Fatal(found)
		}
		found = p.Findings()
		i := slices.IndexFunc(found, func(d dedalus.Diagnostic) bool { return d.Code == test.code })
		if i < 0 || found[i].Class() != test.want {
			t.Errorf("%s: want %s with the class %d among %v", test.text, test.code, test.want, found)
		}
	}
}

func TestAggregatesThatSelectNothing(t *testing.T) {
	const frame = `// molly: eot=3 eff=0 nodes=c
		lag("c", "r1", 1)@1..; lag("c", "r2", 5)@1..;
		seen(C, R, T) :- lag(C, R, _), now(C, T);  seen(C, R, 0) :- lag(C, R, _);
		never("seen") :- seen(_, _, 9);
		`
	checkCode(t, "no-effect", frame, map[string]string{
		`best(C, R, min<L>) :- lag(C, R, L);  never("x") :- best(_, _, L), L > 7;`: "`min<L, R>`",
		`best(C, R, max<T>) :- seen(C, R, T); never("x") :- best(_, "r1", _);`:     "no rule reads its value",
		`best(C, R, max<T>) :- seen(C, R, T); never("x") :- best(_, _, T), T > 7;`: "",
		`best(C, min<L, R>) :- lag(C, R, L);  never("x") :- best(_, _, "r2");`:     "",
		`best(C, min<L>) :- lag(C, _, L);     never("x") :- best(_, L), L > 7;`:    "",
	})
}

func TestWaitsThatARestartDoesNotHide(t *testing.T) {
	const frame = "// molly: eot=6 eff=4 crashes=1 restarts=1 nodes=a,b\n"
	const phase = `persistent phase(N, P) key(N) default "looking"; phase(N, "busy")@next :- localtime(N, 2); transient waits;`
	const token = `persistent token; token("a")@1; peer("a", "b")@1..; peer("b", "a")@1..; waits(N) :- token(N); transient waits;`
	checkCode(t, "hidden-wait", frame, map[string]string{
		phase + `waits(N) :- phase(N, "looking");`:                                         "",
		phase + `waits(N) :- phase(N, P), P != "busy";`:                                    "",
		phase + `waits(N) :- phase(N, "busy");`:                                            "a restart erases phase",
		token + `delete token(N)@next, token(M)@async :- token(N), peer(N, M);`:            "",
		token + `delete token(N)@next :- token(N); token(M)@async :- boot(N), peer(N, M);`: "a restart erases token",
		token + `delete token(N)@next :- token(N), peer(N, _);`:                            "a restart erases token",
	})
}

func TestRenewalsOfAMaximumDoNotRace(t *testing.T) {
	const frame = `// molly: eot=5 eff=0 nodes=a,b,s
		persistent until(N, max<T>) default 6;
		go("a", 8)@1; go("b", 9)@1;  renew("s", X)@async :- go(_C, X);
		never("long") :- until(_, U), U > 20;
		until(N, X)@next :- renew(N, X), until(N, U), now(N, T), `
	checkCode(t, "racing-updates", frame, map[string]string{
		`T < U;`:     "",
		`U - T > 1;`: "",
		`U < T + 6;`: "until",
		`U != T;`:    "until",
	})
}

func TestDeletionsThatRemoveNothing(t *testing.T) {
	const frame = `// molly: eot=6 eff=0 nodes=a,b
		persistent lock;  lock("b", 1)@1;  free("b")@async :- boot("a");
		go("a")@async :- boot("b"), lock("b", _); never("early") :- go(N), now(N, 1);
		`
	checkCode(t, "unreachable", frame, map[string]string{
		`delete lock(N, 0)@next :- free(N);`: "never removes a tuple of lock",
		`delete lock(N, 1)@next :- free(N);`: "",
		`delete lock(N, _)@next :- free(N);`: "",
	})
}
