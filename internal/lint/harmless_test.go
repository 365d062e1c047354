package lint_test

import (
	"slices"
	"testing"
	"testing/fstest"

	"molly/dedalus"
	"molly/internal/lint"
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
	const configured = `peer("a", "b")@1; peer(N, M)@next :- peer(N, M);`
	const early = `early(N) :- boot(N), notin got(_, _, _); early(N)@next :- early(N);`
	loader := dedalus.Loader{Library: fstest.MapFS{"timer.ded": {Data: []byte(timer)}}}
	for _, test := range []struct {
		code, text string
		want       dedalus.Class
	}{
		{"single-use", `never("y", X) :- got(_, X, Colour), notin say("a", X, _);`, dedalus.Harmless},
		{"single-use", `seen(N, X) :- got(N, X, Colour); never("y", X) :- seen(_, X), X == "y";`, dedalus.Harmless},
		{"single-use", `never("y", X) :- got(_, X, _), got(_, Y, _);`, dedalus.Doubt}, // X is usual in that column
		{"single-use", `never("y", X) :- got(_, X, Colour), say(_, X, Color);`, dedalus.Doubt},
		{"single-use", `never("y", X) :- got(_, X, Red);`, dedalus.Doubt},
		{"several-places", configured + `got(N, X, C)@next :- got(N, X, C), peer(_, N);`, dedalus.Harmless},
		{"several-places", configured + `got(N, X, C)@next :- got(N, X, C), peer(M, N), M != N;`, dedalus.Doubt},
		{"several-places", `got(N, X, C)@next :- got(N, X, C), say(_, X, C);`, dedalus.Doubt},
		{"remote-read", early + `never("y", X) :- got(N, X, _), notin early(N);`, dedalus.Harmless},
		{"remote-read", early + `never("y", "x") :- early(N), early(M), N != M;`, dedalus.Doubt},
		{"remote-read", early + `got("a", X, C)@async :- got(N, X, C), notin early(N);`, dedalus.Doubt},
		{"unread", `total(N, 1, 2, 3) :- got(N, _, _);`, dedalus.Harmless},
		{"unread", `have(N, X, C) :- say(N, X, C);`, dedalus.Doubt},
		{"unread", `receipt("a", X, C)@async :- got(_N, X, C);`, dedalus.Harmless},
		{"unread", `gto("a", X, C)@async :- got(_N, X, C);`, dedalus.Doubt},
		{"unread", `total(N, 1, 2, 3)@next :- got(N, _, _);`, dedalus.Doubt},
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

// The rule for incarnation has no effect only while the constant switches off the first rule for claims.
func TestAConstantCanSwitchOffTheEffectOfARule(t *testing.T) {
	const frame = `// molly: eot=4 eff=0 nodes=t
		persistent incarnation(T, max<I>) default 0;  accused("t", 0)@2;
		claims(T, I) :- incarnation(T, I);  newest(T, max<I>) :- claims(T, I);
		incarnation(T, I)@next :- newest(T, I);
		never("high") :- incarnation(_, I), accused(_, J), I > J + 1;
		`
	checkCode(t, "no-effect", frame, map[string]string{
		`const Flaw = 1; claims(T, I + 1) :- accused(T, I), Flaw != 1;`: "",
		``: "this rule has no effect",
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

func TestADeletionNeedNotFindAnything(t *testing.T) {
	const frame = `// molly: eot=7 eff=0 nodes=b,w
		persistent scratch, started;  start("w")@async :- boot("b");
		started(W)@next, ready("b")@async :- start(W);  task("w", 1)@async :- ready(_B);
		scratch(W, X)@next :- task(W, X);  never("early") :- scratch(W, _), notin started(W);
		`
	const clears = `delete scratch(W, _)@next :- start(W);`
	checkCode(t, "dropped", frame, map[string]string{clears: "", `started(W)@next :- start(W), scratch(W, _);`: "start"})
	p, _ := dedalus.Loader{}.ParseString("spec.ded", frame+clears)
	found, err := lint.Program(t.Context(), p)
	if i := slices.IndexFunc(found, func(d dedalus.Diagnostic) bool { return d.Class() == dedalus.Doubt }); i >= 0 || err != nil {
		t.Errorf("clearing an empty relation has the findings %v, %v", found, err)
	}
}
