package lint_test

import (
	"strings"
	"testing"
)

// Each ordinary mistake in a timer or a linearizable declaration gets a diagnostic with a position.
func TestTyposInTimersAndHistories(t *testing.T) {
	const correct = `// molly: eot=7 eff=2 crashes=0
role server = "s"; role client = "c";
const Retry = 3;
persistent open, value(S, V) key(S) default 0 at server;
call("c", 1, "write", 7)@1;
call(C, 2, "read", 0) :- done(C, 1, _);
open(C, Id, Op, V) :- call(C, Id, Op, V);
request(S, C, Id, Op, V)@async :- open(C, Id, Op, V), server(S) every Retry;
value(S, V)@next, reply(C, Id, 0)@async :- request(S, C, Id, "write", V);
reply(C, Id, V)@async :- request(S, C, Id, "read", _), value(S, V);
done(C, Id, V), delete open(C, Id, _, _)@next :- reply(C, Id, V);
linearizable call, done as register from 0;
`
	if _, found := codesOf(t, correct); found != nil {
		t.Fatal(found)
	}
	const custom = `cell from 0; cell(_, "write", V, _, V); `
	for _, c := range []struct{ old, typo, want string }{
		{" every", ", every", "without a comma"},
		{"every", "evry", "a timer follows the premises"},
		{"every Retry", "every", "expected a number of rounds"},
		{"every Retry", "every Retry rounds", "expected `;`"},
		{"every Retry", "every Rerty", "unbound variable Rerty in a duration"},
		{"every Retry", "every Retry - 3", "invalid duration 0"},
		{"every Retry", "after -1", "invalid duration -1"},
		{"every Retry", "after 5000", "from 0 to 500"},
		{"every Retry", "every V", "invalid duration 0 at time 3"},
		{"every Retry", "every Op", "a duration needs an integer"},
		{"every Retry", "every _", "wildcard not allowed"},
		{"every Retry", "every 2 after 1", "before `every`"},
		{", server(S) every Retry", " every Retry, server(S)", "after the last premise"},
		{"@async :- open", "@async every 3 :- open", "a timer follows the premises"},
		{"@async :- open", "@async :- call", "call holds for one round"},
		{"server(S) every", "value(S, _) every", "reads another"},
		{"Op, V), server", "Op, _), now(C, V), server", "V changes in every round"},

		{"linearizable", "linearisable", "linearizable"},
		{"call, done as", "call done as", "expected `,`"},
		{"call, done as", "call(C), done(C) as", "expected `,`"},
		{"call, done as", "done, call as", "call has 4 columns, but needs 3"},
		{"call, done as", "call, call as", "different relations"},
		{"call, done as", "call, dome as", "did you mean `done`"},
		{" as register from 0", "", "expected `as`"},
		{"register", "regsiter", "did you mean `register`"},
		{"register", "counter", `counter has read, increment and add`},
		{"from 0", "from none", "need double quotes"},
		{"from 0", `from ""`, "but the result in done is not"},
		{"from 0", "from (0, 0)", "is one value"},
		{"from 0", "from 0 per key", `with 0 arguments`},
		{"from 0", "from 0 up to 9 open", "1 to 8 open"},
		{`1, "write", 7`, `1, "wirte", 7`, `unknown operation "wirte"`},
		{`call(C, 2,`, `call(C, 1,`, "reuses the ID"},
		{"done(C, Id, V),", "done(C, V, Id),", `done("c", 0, 1) has no call`},
		{":- reply(C, Id, V)", ":- reply(C, Id, V), Id < 2", `"read" is called, but returns in no execution`},
		{`2, "read"`, `2, "write"`, "vacuous"},
		{"from 0;", `from 0 up to 1 open; call("c", 3, "read", 0)@2;`, "more than 1 open operation"},

		{"register from 0", custom + `cell(S, "read", S, S)`, "has 4 columns, but needs 5"},
		{"register from 0", custom + `cell(S, read, _, S, S)`, "must be a string"},
		{"register from 0", custom + `cell(S, "read", _, V, S)`, "unbound variable V"},
		{"register from 0", custom + `cell(S, "read", _, S, _)`, "wildcard not allowed"},
		{"register from 0", custom + `cell(S, "read", _, "ok", S)`, "[type]"},
		{"register from 0", custom + `cell(S, "read", _, S, S)@1`, "without a time"},
		{"register from 0", custom + `cell(S, "read", _, V, S) :- value(_, V)`, "cannot read relation value"},
	} {
		_, found := codesOf(t, strings.Replace(correct, c.old, c.typo, 1))
		got := ""
		for _, d := range found {
			if d.Pos.IsValid() {
				got += d.String()
			}
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("%q for %q: want %q, got\n%s", c.typo, c.old, c.want, got)
		}
	}
}
