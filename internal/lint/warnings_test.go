package lint_test

import (
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
)

// checkCode checks that each program has a warning with the code and a text, or none if the text is
// empty. The text can be in the message or the hint.
func checkCode(t *testing.T, code, frame string, cases map[string]string) {
	t.Helper()
	for source, want := range cases {
		_, found := codesOf(t, frame+source)
		if found.HasErrors() {
			t.Errorf("%s: %v", source, found)
			continue
		}
		got := ""
		for _, d := range found {
			if d.Code == code {
				got += d.Message + "; " + d.Hint + "\n"
			}
		}
		if (got == "") != (want == "") || !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", source, got, want)
		}
	}
}

func TestUnmatchedStrings(t *testing.T) {
	const frame = `// molly: eot=4 eff=2 crashes=0 nodes=client,bank skew=0
persistent phase(C, P) key(C), seen; phase("client", "waiting")@1; seen("bank", "order")@1;
never(N) :- out(N), now(N, 1);
`
	checkCode(t, "misspelled", frame, map[string]string{
		`out("bank")@async :- phase(_C, "wating");`:                            `did you mean "waiting"?`,
		`out(C)@next :- phase(C, P), P == "Waiting";`:                          `did you mean "waiting"?`,
		`out(C)@next :- phase(C, P), P != "wating";`:                           `did you mean "waiting"?`,
		`out(C)@next :- boot(C), notin phase(C, "wating");`:                    `did you mean "waiting"?`,
		`out(C)@next :- boot(C), count<M : phase(M, "wating")> == 0;`:          `did you mean "waiting"?`,
		`may out(C)@next :- phase(C, "wating");`:                               `did you mean "waiting"?`,
		`copy(C, Q) :- phase(C, P), Q == P; out(C)@next :- copy(C, "wating");`: `did you mean "waiting"?`,
		`out(C)@next :- boot(C), C == "clinet";`:                               `did you mean "client"?`,
		`out(C)@next :- boot(C); delete seen(N, "ordr")@next :- boot(N);`:      `did you mean "order"?`,
		`out(C)@next :- boot(C); seen(N, "ordr")@next :- seen(N, "ordr");`:     `did you mean "order"?`,
		`out(C)@next :- boot(C), seen("*", "order");`:                          "write `_`",
		`out(C)@next :- phase(C, "waiting");`:                                  "",
		`out(C)@next :- seen(C, "orders"); seen(C, "orders")@next :- boot(C);`: `did you mean "orders"?`,

		`seen(N, "x") :- localtime(N, 2); out(C)@next :- boot(C), seen("client", _);`:                     "",
		`seen("c", "x")@1; may p(C, Y) :- seen(C, X), Y == X; p("c", "ordr")@1; out(C) :- p(C, "order");`: `did you mean "order"?`,
	})
	checkCode(t, "no-match", frame, map[string]string{
		`out(C)@next :- phase(C, "pending");`:                                         `it can hold only "waiting"`,
		`out(C)@next :- boot(C), C == "shop";`:                                        `it can hold only "bank", "client"`,
		`out(C)@next :- phase(C, "pending"); // lint:ignore unreachable for variants`: "",
		`out(C)@next :- phase(C, P), P != "pending";`:                                 "",
		`const Mode = "fast"; mode(*, Mode)@1; out(C)@next :- mode(C, "slow");`:       "",
		`phase(C, P)@next :- hook(C, P); out(C)@next :- phase(C, "pending");`:         "",
		`seen(N, "x") :- localtime(N, 2); out(C)@next :- boot(C), seen("client", _);`: "",
	})
}

func TestUnmatchedLocations(t *testing.T) {
	const frame = `// molly: nodes=a,b,o
role client = "a", "b";
persistent holds, freed, spare;
start(client)@1; owns("o")@1..; spare("o")@1;
holds(C) :- start(C);
freed(O)@next :- owns(O);
`
	const apart = `holds can hold only at "a", "b", and freed only at "o"`
	checkCode(t, "no-match", frame, map[string]string{
		`never(C) :- holds(C), freed(C);`:                               apart,
		`never(C) :- holds(C), (freed(C) or owns(_));`:                  apart,
		`pre(C) :- holds(C), freed(C); post(C) :- holds(C);`:            apart,
		`never(C) :- holds(C), freed(_);`:                               "",
		`never(C) :- holds(C), notin freed(C);`:                         "",
		`never(C) :- freed(C), client(C);`:                              "",
		`never(C) :- holds(C), owns(C), spare(C);`:                      "",
		`freed("a")@async :- owns(_O); never(C) :- holds(C), freed(C);`: "",
	})
}

func TestQuotedStar(t *testing.T) {
	checkCode(t, "no-node", "never(N) :- got(N), now(N, 1);\n", map[string]string{
		`wants("*")@1; got(M)@async :- wants(N), member(N, M);`:                             "without quotes",
		`may wants("*")@1..; got(M)@async :- wants(N), member(N, M);`:                       "without quotes",
		`wants("a")@1; got("*")@async :- wants(_N);`:                                        "member(N, M)",
		`peer("a", "*")@1; got(M)@async :- peer(_N, M);`:                                    "member(N, M)",
		`wants(*)@1; got(M)@async :- wants(N), member(N, M);`:                               "",
		`size("*", 2)@1; got(N) :- boot(N), size(_, 2);`:                                    "",
		`peer("a", "*")@1; got(M)@async :- peer(N, "*"), member(N, M);`:                     "",
		`pattern("a", "*")@1; peer("a", "b")@1; got(M)@async :- peer(N, M), pattern(N, _);`: "",
	})
}

func TestNoSkew(t *testing.T) {
	const rule = "\nnever(N) :- localtime(N, 9);"
	checkCode(t, "no-skew", "// molly: eot=3 eff=2 crashes=0 nodes=a", map[string]string{
		rule:                          "localtime equals now",
		" skew=0" + rule:              "",
		" skew=1" + rule:              "",
		rule + `localtime("a", 1)@1;`: "",
	})
}

func TestCrashedState(t *testing.T) {
	const (
		frame = `// molly: eot=6 eff=4 crashes=1 crashable=p,r nodes=c,p,r
persistent log, acked; put("c", "x")@1;
log("p", X)@async :- put(_C, X); log("r", X)@async :- log("p", X);
`
		early = `acked("c", X)@async :- log("p", X); pre(X) :- acked(_, X); `
		late  = `acked("c", X)@async :- log("r", X); pre(X) :- acked(_, X); `
		lost  = `post("x") holds only through the state of a crashed node`
	)
	checkCode(t, "crashed-state", frame, map[string]string{
		early + `post(X) :- log(_, X);`:                                                    "write `log(Node, X), notin crash(_, Node, _)`",
		early + `post(X) :- log(N, X), N != "c";`:                                          "write `log(N, X), notin crash(_, N, _)`",
		early + `post(X) :- log("p", X); post(X) :- log("r", X);`:                          lost,
		early + `has(N, X) :- log(N, X); post(X) :- has(_, X);`:                            lost,
		early + `post(X) :- pre(X), count<N : log(N, X)> >= 1;`:                            lost,
		late + `n(X, count<N>) :- log(N, X); post(X) :- n(X, K), K > 1;`:                   lost,
		`acked(N, X) :- log(N, X), N == "p"; pre(X) :- acked(_, X); post(X) :- log(_, X);`: lost,
		early + `post(X) :- log(N, X), notin crash(_, N, 1);`:                              lost,
		`persistent own; take("p", "x")@1; own(N, X) :- take(N, X); acked("c", X)@async :- own(_N, X);
			pre(X) :- acked(_, X); post(X) :- own(_, X);`: lost,

		late + `post(X) :- log(_, X);`:                                                       "",
		early + `post(X) :- log(N, X), notin crash(_, N, _);`:                                "",
		early + `gone(N) :- crash(_, N, _); post(X) :- log(N, X), notin gone(N);`:            "",
		early + `ghost had; had(N, X) :- log(N, X); post(X) :- had(_, X);`:                   "",
		early + `post(X) :- log(_, X)@2;`:                                                    "",
		`acked("c", "x")@1; pre(N) :- log(N, _)@2; post(N) :- log(N, _);`:                    "",
		`acked("c", "y")@1; pre(X) :- log(_, X); post(X) :- log(_, X), notin acked("c", X);`: "",
		`acked(N, X) :- log(N, X); pre(0) :- put(_, _)@1; post(0) :- acked(_, _);`:           "",
	})
}

func TestCountsNeedNoBaseCase(t *testing.T) {
	checkCode(t, "never-defined", `put("a")@1; never(N) :- log(N, 9); persistent log; `, map[string]string{
		`log(N, K + 1)@next :- put(N), K == count<I : log(N, I)>;`:          "",
		`log(N, 1)@next :- put(N), count<I : log(N, I)> < 2;`:               "",
		`log(N, 1)@next :- put(N), count<I : log(N, I)> >= 2;`:              "log is always empty",
		`log(N, I + 1)@next :- log(N, I); delete log(N, 1)@next :- put(N);`: "log is always empty",
	})
}

// Faults add helper relations and rules, which must not change or appear in a warning.
func TestWarningsIgnoreRewriting(t *testing.T) {
	for _, c := range []struct{ faults, source, want string }{
		{"crashes=1 restarts=1 pauses=1", `ghost acked; go("a")@1..; ack("b", N)@async :- go(N);
			acked(N) :- ack(_, N); never(N) :- acked(N), N < "a";`, ""},
		{"crashes=1 restarts=1 pauses=1", `persistent ack; go("a")@1..; ack(N, choose<M>) :- go(N), member(N, M);
			never(N) :- ack(_, N), N < "a";`, "`ghost ack_history; ack_history(X1, X2) :- ack(X1, X2);`"},
		{"crashes=0", `persistent v; put("b")@async :- now("a", 1); fault bad(N) :- put(N);
			v(N)@next :- put(N); out(N)@next :- bad(N), v(N); never(N) :- out(N);`, "bad is needed at time 3"},
		{"crashes=0", `persistent top(N, max<X>); top(N, 1)@next :- go(N); go("a")@1; never(N) :- top(N, 2);`, ""},
		{"crashes=0", `go("a", 1)@1; ok("a")@2..; never(N) :- ok(N), count<X : go(N, X)> == 0;`, ""},
		{"crashes=1 restarts=1", `stable persistent log synced by flush; put("a")@1; log(N)@next :- put(N);
			flush(N)@next :- put(N); never(N) :- flush(N), notin log(N);`, ""},
		{"crashes=0 pauses=1", `go("a")@1; ok("a")@3; out(N) :- go(N), ok(N); never(N) :- out(N);`, ""},
		{"crashes=0 pauses=1", `go("a")@1; ok("a")@6; out(N) :- go(N), ok(N); never(N) :- out(N);`, "go is needed at time 6"},
		{"crashes=1 restarts=1", `stable v; v(N)@next :- go(N); go("a")@1; ok("a")@3;
			out(N) :- v(N), ok(N); never(N) :- out(N); // lint:file-ignore unkept intended`, ""},
	} {
		p, found := dedalus.ParseString("t.ded", "// molly: eot=6 eff=4 nodes=a,b "+c.faults+"\n"+c.source)
		if p == nil {
			t.Fatalf("%s: %v", c.source, found)
		}
		s, err := p.Setting(dedalus.Settings{})
		if err == nil {
			p, err = p.WithChoices(s)
		}
		if err != nil {
			t.Fatal(err)
		}
		found = p.WarningsUnder(s)
		has := func(d dedalus.Diagnostic) bool { return strings.Contains(d.Message+d.Hint, c.want) }
		if len(found) != min(len(c.want), 1) || (c.want != "" && !slices.ContainsFunc(found, has)) {
			t.Errorf("%s: got %v, want %q", c.source, found, c.want)
		}
	}
}

// The rules of localtime depend on skew, which must not confuse the probes that follow them.
func TestProbesUnderSkew(t *testing.T) {
	checkCode(t, "horizon", "// molly: eot=3 eff=2 crashes=0 nodes=a,b skew=1\npre(N) :- localtime(N, 9); post(N) :- got(N);", map[string]string{
		`got("b")@async :- now("a", 3);`: "first sent at time 3",
		`got("b")@async :- now("a", 2);`: "",
	})
}

// Under pauses, a run has rules that the linted program lacks.
func TestDroppedUnderPauses(t *testing.T) {
	checkCode(t, "dropped", "// molly: eot=3 eff=0 crashes=0 nodes=a pauses=1\n", map[string]string{
		`go("a", 1)@1; go("a", 2)@3; has(N, X) :- go(N, X); pre(X) :- go(_, X)@1; post(X) :- has(_, X);`: `go("a", 1) holds at time 1`,
	})
}

func TestCaseFixKeepsDeclaredName(t *testing.T) {
	_, found := codesOf(t, `Store(N) :- boot(N); store(N) :- boot(N); ghost store; never(N) :- store(N), Store(N);`)
	i := slices.IndexFunc(found, func(d dedalus.Diagnostic) bool { return d.Code == "case" })
	if i < 0 || len(found[i].Fixes) != 1 || found[i].Fixes[0].Title != "write `store` for Store" {
		t.Errorf("got %v", found)
	}
}

func TestDeleteFromUndefinedRelation(t *testing.T) {
	_, found := codesOf(t, `persistent store; store("a")@1; delete stroe(N)@next :- store(N);`)
	if errors := found.Errors(); len(errors) != 1 || errors[0].Hint != "no fact or rule defines stroe" {
		t.Errorf("got %v", found)
	}
}
