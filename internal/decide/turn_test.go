package decide_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"molly/internal/decide"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
)

// lateFailures are specs that go wrong after some number of steps, each with a time by which they have.
var lateFailures = []struct {
	name, source string
	turn         func(steps int) int
}{
	{"a counter stalls", `// molly: nodes=l,f loss=no
		persistent next(L, I) key(L) default 1;
		append("f", I)@async :- next("l", I);
		ack("l", I %% %[1]d)@async :- append("f", I);
		next(L, I + 1)@next :- next(L, I), ack(L, I);
		pre("l") :- member("l", "l");
		post("l") :- next("l", I), I > %[1]d;`,
		func(steps int) int { return 3 * steps }},
	{"one of two counters stalls", `// molly: nodes=a,b loss=no
		persistent seq(N, I) key(N) default 1;
		seq(N, I + 1)@next :- seq(N, I), (N == "a" or I < %[1]d);
		pre("b") :- member("b", "b");
		post("b") :- seq("a", I), seq("b", J), J > %[1]d, I >= J;`,
		func(steps int) int { return steps }},
	{"a violation clears and returns", `// molly: nodes=a loss=no
		persistent age(N, I) key(N) default 1;
		age(N, I + 1)@next :- age(N, I);
		pre(N) :- member(N, N);
		post(N) :- age(N, I), I > 4, I < %[1]d;`,
		func(steps int) int { return steps }},
	{"a counter wraps around", `// molly: nodes=a loss=no
		persistent value(N, V) key(N) default 0;
		value(N, V %% %[1]d + 1)@next :- value(N, V);
		nonzero(N) :- value(N, V), V != 0;
		transient nonzero;`,
		func(steps int) int { return steps + 2 }},
}

func TestLawCounterexampleEndsAtItsTurn(t *testing.T) {
	tier.Slow(t, "takes seconds")
	r := rand.New(rand.NewPCG(1, 1))
	for _, c := range lateFailures {
		for range volume.Tiered(1, 3, 50) {
			steps := 6 + r.IntN(volume.Tiered(30, 100, 100))
			answer, err := decide.Decide(t.Context(), problemOf(t, fmt.Sprintf(c.source, steps)), decide.Options{})
			if err != nil || len(answer.Verdict.Findings) == 0 {
				t.Fatalf("%s after %d steps: no counterexample: %v", c.name, steps, err)
			}
			const slack = 30
			if eot, turn := answer.Verdict.Spec.EOT, c.turn(steps); eot < turn || eot > turn+slack {
				t.Errorf("%s after %d steps: the run ends at time %d, want about %d", c.name, steps, eot, turn)
			}
		}
	}
}

// The proof attempt finds this violation only after it has waited for thousands of rounds.
func TestLongWaitIsCutAtItsTurn(t *testing.T) {
	tier.Slow(t, "needs a proof attempt with timers")
	p := problemOf(t, `// molly: nodes=l,f loss=no
		persistent seq(L, K) key(L) default 1, got(F, K) key(F) default 0, renewed(F, K) key(F) default 0, loaded;
		loaded("f")@next :- member("f", "f"), notin loaded("f") after 30;
		tick(F) :- loaded(F) after 50 every 50;
		renewed(F, K + 1)@next :- tick(F), renewed(F, K), K < 12;
		seq("l", K + 1)@next, beat("f", K)@async :- seq("l", K);
		got(F, K)@next :- beat(F, K), loaded(F), renewed(F, R), R < 12;
		pre("f") :- member("f", "f");
		post("f") :- got("f", K), seq("l", J), J <= K + 2;`)
	answer, err := decide.Decide(t.Context(), p, decide.Options{Effort: 2})
	if err != nil || len(answer.Verdict.Findings) == 0 {
		t.Fatalf("no counterexample: %v", err)
	}
	const stalls, period = 633, 50
	if eot := answer.Verdict.Spec.EOT; eot < stalls || eot > stalls+4*period {
		t.Errorf("the run ends at time %d, want soon after %d", eot, stalls)
	}
}
