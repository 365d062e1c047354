package lint_test

import "testing"

func TestExemptionsThroughViews(t *testing.T) {
	// Without bounds only the static checks run, as before a search.
	const frame = `// molly: nodes=a,b crashes=1
persistent log; log("a")@1; log("b")@async :- log("a");
post(N) :- log(N);
`
	const pre = `pre(N) :- member(N, N), notin down(N);`
	const wide = "down exempts every node if any node fails"
	checkCode(t, "wide-excuse", frame, map[string]string{
		pre + `down(N) :- crash(N, _, T), T > 0;`:                                         wide,
		pre + `down(N) :- outage(N, _, _, _);`:                                            wide,
		pre + `down(N) :- gone(N); gone(M) :- crash(M, _, _);`:                            "write `M` for the failed node",
		`pre(N) :- up(N); up(N) :- log(N), notin down(N); down(N) :- crash(N, _, _);`:     wide,
		`pre(N) :- log(N); never(N) :- log(N), notin down(N); down(N) :- crash(N, _, _);`: wide,

		pre + `down(N) :- crash(N, N, _);`:                                                                "",
		pre + `down(N) :- crash(_, N, _);`:                                                                "",
		pre + `down(N) :- crash(N, "a", _);`:                                                              "",
		`pre(N) :- log(N), notin down(_); down(N) :- crash(N, _, _);`:                                     "",
		`pre(N) :- log(N), alarm(N); alarm(N) :- crash(N, _, _);`:                                         "",
		`pre(N) :- log(N), notin calm(N); calm(N) :- log(N), notin alarm(N); alarm(N) :- crash(N, _, _);`: "",
	})
}
