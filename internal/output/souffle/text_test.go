package souffle

import (
	"strings"
	"testing"

	"molly/failure"
)

// The differential tests need Soufflé or clingo. This test checks the main clauses without them.
func TestClauses(t *testing.T) {
	program := parse(t, `may ask("a", "b", 7)@1;
got(To, X)@async :- ask(From, To, X);
total(N, count<X>) :- got(N, X);
pre(N)@next :- ask(N, _, _);
post(N) :- total(N, 1);`)
	for fault, clauses := range map[failure.Fault][]string{
		failure.Omit("a", "b", 1): {
			`Lost("a", "b", 1).`,
			`t1_ask("a", "b", 7).`,
			`t2_got(To, X) :- Clock(From, To, 1, 2), t1_ask(From, To, X).`,
			`t2_pre(N) :- t1_ask(N, _, _).`,
			`t2_total(N, Value) :- Fired2_2(N, _), Value = count : { Values2_2_2(N, _Each) }.`,
			`Violated(X1) :- t3_pre(X1), !t3_post(X1).`,
		},
		failure.OutageOf("a", 2, 3): {
			`Clock("b", "a", 2, 3).`,
			`t2_pre(N) :- t1_ask(N, _, _), N != "a".`,
		},
	} {
		scenario := failure.NewScenario(fault, failure.Choose(`ask("a", "b", 7)`, 1, 1))
		spec := failure.Spec{EOT: 3, EFF: 3, Inputs: program.Choices()}
		spec.Restarts = len(scenario.Of(failure.Outage))
		text := Execution{program, []string{"a", "b"}, spec, scenario}.Text()
		for _, clause := range clauses {
			if !strings.Contains(text, "\n"+clause+"\n") {
				t.Fatalf("missing %s in:\n%s", clause, text)
			}
		}
	}
}
