package lint_test

import "testing"

func TestTimersThatNeedMessages(t *testing.T) {
	const frame = `// molly: eot=8 eff=2 crashes=0 nodes=a,b
persistent up; up("a")@1;
steady(N) :- beat(N) after 2;
never(N) :- steady(N), up(N);
`
	checkCode(t, "timer-reset", frame, map[string]string{
		`beat("b")@async :- up("a");`:                                                   "",
		`ping("b")@async :- up("a"); beat("a")@async :- ping("b");`:                     "",
		`beat("b")@async :- boot("a");`:                                                 "beat holds for one round",
		`beat("b")@async :- up("a") every 3;`:                                           "beat holds for one round",
		`persistent sent; beat("b")@async, sent("a")@next :- up("a"), notin sent("a");`: "beat starts this timer at time 2 without faults",
		`beat("b")@async :- up("a"), now("a", T), T % 2 == 0;`:                          "never hold for two rounds in a row",
		// The run ends before the second message.
		`beat("b")@async :- up("a"), now("a", T), T > 6;`: "",
	})
}

func TestRestartsThatDoNotPreventATimeout(t *testing.T) {
	const frame = `// molly: eot=12 eff=2 crashes=0 nodes=a,b
persistent step(N, K) key(N); step("a", 1)@1;
step(N, K + 1)@next :- step(N, K), K < Last;
delete step(N, K)@next :- step(N, K), K == Last;
abort("b", K)@async :- step("a", K) after 3;
never(N) :- abort(N, _), now(N, 1);
`
	checkCode(t, "timer-reset", frame, map[string]string{
		`const Last = 3;`: "",
		`const Last = 4;`: "restarts when K changes",
	})
}
