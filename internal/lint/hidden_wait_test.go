package lint_test

import "testing"

func TestHiddenWaits(t *testing.T) {
	const frame = `// molly: eot=6 eff=3 crashes=1 restarts=1 crashable=s nodes=c,s
go("c")@1; req("s", 1)@async :- go(_);
`
	const attempt = `persistent n(C, A) key(C); n("c", 0)@1; n(C, 1 - A)@next :- n(C, A);`
	const twoRequests = `w("c", 1)@2..3; w(C, 2)@next :- w(C, 1), now(C, 3); w(C, 2)@next :- w(C, 2), now(C, 4);`
	checkCode(t, "hidden-wait", frame, map[string]string{
		attempt + `transient n;`:                                         `n("c", 0) replaces n("c", 1) at time 3 without faults`,
		attempt + `w(C, 7, A) :- n(C, A); transient w;`:                  "only a retry changes column 3,",
		attempt + `w(C) :- n(C, _); transient w;`:                        "",
		`w("c", 0)@1; w(C, A + 1)@next :- w(C, A); transient w;`:         "replaces",
		`w("c", T) :- now("c", T); transient w;`:                         "replaces",
		`persistent w(C, I) key(C); w(C, 1)@next :- go(C); transient w;`: "",
		`w("c", 1)@1..3; w("c", 2)@4..5; transient w;`:                   "",

		// A wait that ends hides nothing, unless it exceeds the bound.
		twoRequests + `transient w;`:          "",
		twoRequests + `transient w within 4;`: "",
		twoRequests + `transient w within 2;`: `w("c", 2) replaces w("c", 1)`,
		// A sequence can take several times as long as the run.
		`w("c", 0)@1; w(C, I + 1)@next :- w(C, I), I < 40; transient w;`: "",
		// Steady inputs keep a sequence going, but it ends with them.
		`may more("c")@1..; w("c", 0)@1; w(C, 1 - I)@next :- w(C, I), more(C); transient w;`: "",
		// A harmless replacement does not mask an endless retry, even one that begins after EFF.
		twoRequests + `w("c", 3)@6; w(C, 7 - I)@next :- w(C, I), I > 2; transient w;`: "replaces",
		// Only a loss makes this wait endless.
		twoRequests + `persistent ok; ok("c")@async :- req(_, _);
			w(C, 3)@next :- w(C, 2), notin ok(C);
			w(C, 7 - I)@next :- w(C, I), I > 2; transient w;`: "replaces",

		`transient req;`:                        "req is a message",
		`queue req; transient req;`:             "req is a message",
		`w(S) :- req(S, _); transient w;`:       "w needs the message req",
		`stable persistent req; transient req;`: "",

		`persistent w; w(S) :- req(S, _); transient w;`:   "a restart erases w",
		`persistent req; w(S) :- req(S, _); transient w;`: "a restart erases req",
		`ghost w; w(S) :- req(S, _); transient w;`:        "",

		`role r = "s"; persistent n(N, K) key(N) default 0 at r; w(N) :- n(N, 1); n(N, 1)@next :- req(N, _); transient w;`: "a restart erases n",
		`role r = "c"; persistent n(N, K) key(N) default 0 at r; w(N) :- n(N, 0); transient w;`:                            "",
		`role r = "c"; persistent w; w(N) :- boot(N), r(N); transient w;`:                                                  "",

		`a("c")@1..; b("c")@1..; transient a, b within 2;`:          "bounds only b, not a",
		`a("c")@1..; b("c")@1..; transient a within 1, b within 2;`: "",
	})
}
