package lint_test

import "testing"

func TestRacingUpdates(t *testing.T) {
	const frame = `// molly: eot=5 eff=3 crashes=0 nodes=a,b,s
persistent n(S, Key, K) key(S, Key);
n("s", 0, 0)@1; n("s", 1, 0)@1; go("a")@1; go("b")@1;
never(S) :- n(S, _, K), K > 9;
`
	const add, count = `add("s", C)@async :- go(C);`, `n(S, 0, K + 1)@next :- add(S, _), n(S, 0, K);`
	checkCode(t, "racing-updates", frame, map[string]string{
		add + count: `add("s", "a") and add("s", "b") both read and update n("s", 0, _) at time 2 without faults`,
		add + `fresh(S, K) :- add(S, _), n(S, 0, K); n(S, 0, K + 1)@next :- fresh(S, K);`:                    "`queue add;`",
		add + `n(S, 2, K)@next :- add(S, _), notin n(S, 2, _), n(S, 1, K);`:                                  `n("s", 2, _)`,
		`add("s", C)@async :- go(C), C == "a"; add("s", C)@async :- late(C); may late("b")@1..2;` + count:    `under {late("b")@1}`,
		`add("s", "a")@async, sub("s")@async :- go("a"); n(S, 0, K - 1)@next :- sub(S), n(S, 0, K);` + count: "`queue add, sub;`",

		add + count + `queue add;`: "",
		`add("s", C)@async :- go(C), C == "a"; add("s", "b")@async :- now("b", 2);` + count:             "",
		add + `n(S, 2, 1)@next :- add(S, _), notin n(S, 2, _);`:                                         "",
		add + `n(S, 0, 1)@next :- add(S, _);`:                                                           "",
		add + `n(S, 0, K + 1)@next :- add(S, _), n(S, 1, K);`:                                           "",
		add + `one(S, choose<C>) :- add(S, C); n(S, 0, K + 1)@next :- one(S, _), n(S, 0, K);`:           "",
		add + `n(S, 0, K + J)@next :- n(S, 0, K), J == count<C : add(S, C)>;`:                           "",
		`add("s", 0)@async, add("s", 1)@async :- go(_C); n(S, I, K + 1)@next :- add(S, I), n(S, I, K);`: "",
	})
}

func TestRacesOfConstants(t *testing.T) {
	const frame = `// molly: eot=4 eff=0 crashes=0 nodes=a,b,s
persistent door(S, V) key(S) default "shut";
go("a")@1; go("b")@1; knock("s", C)@async :- go(C); o("s")@async :- go("a");
never(S) :- door(S, "broken"), o(S);
`
	const (
		open = `door(S, "open")@next :- knock(S, _), door(S, "shut");`
		race = "both read and update"
	)
	checkCode(t, "racing-updates", frame, map[string]string{
		open: "",
		open + `door(S, "open")@next :- o(S), door(S, "shut");`:                                          "",
		open + `persistent came; came(S, C) :- knock(S, C); in(C)@async :- came(S, C), door(S, "open");`: "",

		`door(S, C)@next :- knock(S, C), door(S, "shut");`:                                   race,
		open + `door(S, "shut")@next :- knock(S, _), door(S, "open");`:                       race,
		open + `delete door(S, _)@next :- knock(S, _), door(S, "open");`:                     race,
		open + `door(S, "locked")@next :- o(S), door(S, "shut");`:                            race,
		open + `in(C)@async :- knock(S, C), door(S, "shut");`:                                race,
		open + `last(S, max<C>) :- knock(S, C); in(C)@async :- last(S, C), door(S, "shut");`: race,
		open + `persistent first; first(S, C) :- knock(S, C), door(S, "shut");`:              race,
		open + `persistent by(S, C) key(S); by(S, C)@next :- knock(S, C), door(S, "shut");`:  race,
	})
}

func TestRacesOfQueuesAndExtremes(t *testing.T) {
	const frame = `// molly: eot=4 eff=0 crashes=0 nodes=a,b,s
go("a", 1)@1; go("b", 2)@1; m("s", T)@async :- go(_, T); o("s")@async :- go("a", _);
never(S) :- m(S, 9);
`
	const (
		count   = `persistent n(S, K) key(S) default 0; n(S, K + 1)@next :- (m(S, _) or o(S)), n(S, K);`
		largest = `persistent n(S, max<T>) default 0;`
		raise   = largest + `n(S, T)@next :- m(S, T), n(S, U), T > U;`
		race    = "both read and update"
	)
	checkCode(t, "racing-updates", frame, map[string]string{
		count + `queue m; queue o;`: "one queue: `queue m, o;`",
		count + `queue m;`:          "one queue: `queue m, o;`",
		count + `queue m, o;`:       "",

		// A race on a max or min column that decides nothing else is reported only with a violation.
		raise: "",
		largest + `n(S, T + 1)@next :- m(S, T), n(S, U), T >= U;`:                     "",
		largest + `n(S, T)@next :- m(S, T), n(S, U), T - U > 0;`:                      "",
		`persistent n(S, min<T>) default 9; n(S, T)@next :- m(S, T), n(S, U), T < U;`: "",
		largest + `n(S, U + T)@next :- m(S, T), n(S, U);`:                             "",
		largest + `n(S, U + T)@next :- m(S, T), n(S, U); never(S) :- n(S, 3);`:        `can give never("s") at time 4 without faults`,
		raise + `n(S, U + 1)@next :- o(S), n(S, U); never(S) :- n(S, 3); queue m;`:    "one queue: `queue m, o;`",
		largest + `n(S, T)@next, vote("a", T)@async :- m(S, T), n(S, U), T > U;`:      race,
	})
}

// A comment ignores only the races and conflicts in which its rule takes part.
func TestACommentOnOneWriterLeavesTheOthers(t *testing.T) {
	const frame = `// molly: eot=6 eff=0 nodes=a,b,s
persistent n(S, K) key(S) default 0;
go("a", 1)@1; go("b", 2)@1; add("s", K)@async :- go(_C, K); reset("s")@async :- go("a", _);
never(S) :- n(S, 9), reset(S), add(S, _);
`
	for code, writers := range map[string][2]string{
		"racing-updates": {`n(S, 0)@next :- reset(S), n(S, K), K < 5;`, `n(S, K + 1)@next :- add(S, _), n(S, K);`},
		"key-conflict":   {`n(S, 0)@next :- reset(S);`, `n(S, K)@next :- add(S, K);`},
	} {
		commented := "// lint:ignore " + code + " it is intended\n" + writers[0] + "\n" + writers[1]
		checkCode(t, code, frame, map[string]string{commented: `n("s", `, commented + "queue add;": ""})
		checkCode(t, "unused-ignore", frame, map[string]string{commented: "", commented + "queue add, reset;": "unused"})
	}
}
