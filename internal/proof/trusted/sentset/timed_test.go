package sentset_test

import (
	"strings"
	"testing"

	"molly/failure"
	"molly/internal/proof/trusted/sentset"
)

func clocked(source string) problem { return problem{source: source, timing: sentset.Clocks} }

// exact returns a problem of the most precise system, on a network without loss.
func exact(source string, spec failure.Spec) problem {
	spec.NoLoss = true
	return problem{source: source, spec: spec, precision: sentset.Consumed, timing: sentset.AllTimers}
}

const (
	// twoTimes stores the times 1 and 2 in p, and only the first in q.
	twoTimes = `persistent p, q; first("a")@1; second("a")@2;
		p(N, T)@next, q(N, T)@next :- first(N), now(N, T); p(N, T)@next :- second(N), now(N, T);`
	sequence = `queue m; persistent got; go("a", 1)@1; go("a", 2)@2;
		m("b", K)@async :- go("a", K); got(N, K)@next :- m(N, K);`
	reordered = sequence + `never(N) :- m(N, 1), got(N, 2);`
	prompt    = `queue m, unread; go("a")@1; m("b")@async, sent("a")@next :- go("a");
		never("late") :- sent("a"), notin m("b");`
	early = `rings(N) :- member(N, N) after 3; never(N) :- boot(N), rings(N);`
	lease = `persistent until(N, max<T>); may renew("a")@1.. up to 2 times;
		until(N, T + 2)@next :- renew(N), localtime(N, T); never(N) :- until(N, U), localtime(N, T), U > T + 2;`
)

func TestTimedRefusals(t *testing.T) {
	const stamp = `persistent p; p(N, T)@next :- boot(N), now(N, T);`
	for reason, sources := range map[string][]string{
		"other than by adding a duration": {
			stamp + `age(N, U - T) :- p(N, T), now(N, U); never(N) :- age(N, 3);`,
			stamp + `half(N, T / 2) :- p(N, T); never(N) :- half(N, 3);`,
		},
		"counts times": {stamp + `n(N, count<T>) :- p(N, T); never(N) :- n(N, 3);`},
		"has a sum":    {stamp + `one(*, 1)@1..; n(N, sum<K>) :- p(N, _), one(N, K); never(N) :- n(N, 3);`},
		"could overflow": {
			stamp + `never(N) :- p(N, T), T * 4611686018427387904 == 1;`,
			stamp + `p("a", -9223372036854775800)@1; never(N) :- p(N, T), now(N, U), U - T > 2;`,
		},
		"p holds times, but is also stated by a lasting fact": {stamp + `p("a", 3)@1..; never(N) :- p(N, 9);`},
		"p holds times, but is also a may fact":               {stamp + `may p("a", 3)@1..; never(N) :- p(N, 9);`},
		"q holds times, but is an input with a limit":         {stamp + `may q(N, T) :- p(N, T) up to 2 times; never(N) :- q(N, _);`},
		"the part declaration at test.ded:1 has times in h": {
			stamp + `part x(N, _) of h(N, _); h("b", T)@async, x("b", 1)@async :- p(N, T); never(N) :- x(N, 2);`,
		},
		"number of the round": {stamp + `never(N) :- p(N, T), notin p(N, T)@2;`},
	} {
		for _, source := range sources {
			if _, err := clocked(source).model(t); err == nil || !strings.Contains(err.Error(), reason) {
				t.Errorf("%s: got the error %v, want %q", source, err, reason)
			}
		}
	}
}

// whenOld returns a problem that forbids bad in a round in which both times of twoTimes can be old.
func whenOld(rules string) problem {
	return problem{source: twoTimes + rules + `never(N) :- bad(N), now(N, 6);`, timing: sentset.Timeouts}
}

func TestTimedUnsafe(t *testing.T) {
	shallow := whenOld(`r(N, T + 9) :- q(N, T); bad(N) :- r(N, U), now(N, T), U == T + 4;`)
	shallow.shallow = "q/2"
	// Both keys get the same value, and then the first gets a larger one.
	maxima := whenOld(`persistent r(N, X, max<T>); third("a")@3; fourth("a")@4;
		r(N, X, T + 5)@next :- p(N, X), third(N), now(N, T); r(N, X, T + 5)@next :- q(N, X), fourth(N), now(N, T);
		bad(N) :- r(N, X, U), r(N, Y, V), U > V, now(N, T), T < X + 7, T < Y + 7, T < V;`)
	maxima.shallow = "r.beaten/2"
	fifo := failure.Spec{FIFO: true, Delay: 1}
	restarts := failure.Spec{FIFO: true, Delay: 1, Crashes: 1, Restarts: 1, Crashable: "b"}
	remote := whenOld(`stable persistent r; r("b", T)@next :- first("b"), now("b", T); first("b")@1;
		s(N)@next :- notin r("b", T), p(N, T), notin member("b", "b"), now(N, 5); bad(N) :- s(N), r("b", _);`)
	remote.spec = failure.Spec{Crashes: 1, Restarts: 1, Crashable: "b"}
	checkAll(t, true, map[string]problem{
		"a negated atom at a node that is down": remote,
		"two old times differ":                  whenOld(`bad(N) :- p(N, X), p(N, Y), X + 1 == Y;`),
		"old times do not join": whenOld(`r(N, X) :- p(N, X), notin q(N, X); both(N) :- q(N, X), r(N, X);
			bad(N) :- r(N, _), notin both(N);`),
		"an old time is absent": whenOld(`bad(N) :- p(N, X), notin q(N, X);`),
		"a copy covers nothing": whenOld(`r(N, X) :- q(N, X); bad(N) :- p(N, X), notin r(N, X);`),
		"a max beats an old time": whenOld(`persistent r(N, max<T>); r(N, X) :- p(N, X);
			bad(N) :- p(N, X), notin r(N, X);`),
		"old keys have their own maxima": maxima,
		"an old group counts less": whenOld(`s(N, 1, X) :- q(N, X); s(N, 2, X) :- p(N, X), notin q(N, X);
			n(N, X, count<K>) :- s(N, K, X); bad(N) :- s(N, 1, _), s(N, 2, _), n(N, _, 1);`),
		"a vague time":               shallow,
		"a late overflow":            clocked(`big("a", 9223372036854775800)@1..; q(N) :- big(N, D), now(N, T), T + D < T;`),
		"free timers":                clocked(early),
		"reordering":                 exact(reordered, failure.Spec{Delay: 1}),
		"an unread message is first": exact(prompt+`unread("b")@async :- go("a");`, failure.Spec{}),
		"two copies wait in a FIFO queue": exact(`queue m; persistent got; go("a", 5)@1; go("a", 6)@1; go("a", 7)@1;
			go("a", 8)@1; go("a", 1)@2; go("a", 2)@3; go("a", 1)@4; m("b", K)@async :- go("a", K);
			got(N)@next :- m(N, 1); never(N) :- got(N), m(N, 1);`, failure.Spec{FIFO: true}),
		"an outage loses two earlier messages": exact(`queue m; stable persistent got, awake;
			go("a", 0)@1; go("a", 1)@1; go("a", 2)@2; m("b", K)@async :- go("a", K);
			got(N)@next :- m(N, _); awake(N)@next :- now(N, 2); never(N) :- m(N, 2), awake(N), notin got(N);`, restarts),
		"a message arrives with an earlier one": exact(`go("a", 1)@1; go("a", 2)@2; m("b", K)@async :- go("a", K);
			never(N) :- m(N, 1), m(N, 2);`, fifo),
		"two old messages wait": exact(`queue m; persistent n(N, K) key(N) default 0; go("a")@1;
			m("b", T - 8)@async, m("b", T - 9)@async :- go(N), now(N, T);
			n(N, K + 1)@next :- m(N, _), n(N, K), K < 2; never(N) :- n(N, 2);`, failure.Spec{}),
	})
}

func TestTimedSafe(t *testing.T) {
	skewed := clocked(lease)
	skewed.spec.Skew = 1
	checkAll(t, false, map[string]problem{
		"a clock never runs backward": skewed,
		"an old time is deleted": clocked(twoTimes + `delete p(N, _)@next, done(N)@next :- now(N, 3);
			never(N) :- done(N), p(N, _);`),
		"a max keeps one time": clocked(twoTimes + `persistent r(N, max<T>); r(N, X)@next :- p(N, X);
			never(N) :- p(N, _), notin r(N, _), now(N, 5);`),
		"a timeout is not early": {source: early, timing: sentset.Timeouts},
		"FIFO order":             exact(reordered, failure.Spec{Delay: 1, FIFO: true}),
		"a queue delivers":       exact(prompt+`unread("a")@async :- go("a");`, failure.Spec{}),
	})
}
