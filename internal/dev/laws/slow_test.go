package laws

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"molly"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/verify"
)

// This file tests the law that a slow run is not called stuck. Each program waits for about Length
// rounds by construction, so no search is needed to know the answer.

// delays derive ready(N) after about Length rounds. Some have no constant that is so large.
var delays = []string{
	`persistent laps(N, K) key(N) default 0; lap(N) :- peer(N) after Side every Side;
	 laps(N, K + 1)@next :- lap(N), laps(N, K), K < Side; ready(N) :- laps(N, Side);`,
	`ready(N) :- now(N, T), T > Length;`,
	counter + `ready(N) :- n(N, Length);`,
	counter + `ready(N) :- n(N, K), K / Length == 1;`,
	counter + `ready(N) :- n(N, K), J == K + 1, J % Length == 0;`,
	counter + `limit(peer, Length)@1..; early(N) :- n(N, K), notin limit(N, K); ready(N) :- peer(N), notin early(N);`,
	counter + `v(N, K) :- n(N, K); v(peer, Length)@1..; top(N, max<K>) :- v(N, K); ready(N) :- top(N, K), K != Length;`,
	`left(peer, Length)@1; left(N, K - 1)@next :- left(N, K), K > 0; ready(N) :- left(N, 0);`,
	counter + `lead(peer, Length)@1; lead(N, K + 1)@next :- lead(N, K); ready(N) :- n(N, K), lead(N, J), 2 * K > J;`,
	`ball("a", 0)@1; ball(M, K + 1)@async :- ball(N, K), peer(M), M != N; ready(N) :- ball(N, K), K > Side * Side;`,
	`low(peer, 0)@1; low(N, (K + 1) % Side)@next :- low(N, K); persistent high(N, K) key(N) default 0;
	 high(N, K + 1)@next :- high(N, K), low(N, 0), K < Side; ready(N) :- high(N, Side);`,
	`x(peer, 1)@1; x(N, (K + 1) % Side)@next :- x(N, K); y(peer, 1)@1; y(N, (K + 1) % (Side + 1))@next :- y(N, K);
	 ready(N) :- x(N, 0), y(N, 0);`,
	// Two remainders meet only after the product of their periods.
	`ready(N) :- now(N, T), T % Side == 0, T % (Side + 1) == 0;`,
	counter + `x(N) :- n(N, K), (K + 1) % Side == 0; ready(N) :- x(N), now(N, T), T % (Side + 1) == 0;`,
	// A distance grows for half of the time, ever more slowly.
	counter + `ready(N) :- n(N, K), K * K > K * Length;`,
}

const counter = `n(peer, 0)@1; n(N, K + 1)@next :- n(N, K); `

// livelocks could derive ready(N), but never do. All but the first keep the state from repeating.
var livelocks = []string{
	``,
	`persistent term(N, max<T>) default 0; term(N, T + 1)@next, ask(M, T)@async :- term(N, T), peer(M) every 3;
	 ready(N) :- ask(N, T), term(N, U), T > U + 1;`,
	`persistent wait(N, D, Due) key(N) default (2, 2); ready(N) :- wait(N, 1, _);
	 wait(N, 2 * D, T + D)@next :- wait(N, D, Due), now(N, T), T >= Due;`,
	// A leader rotates ever more slowly.
	`persistent view(N, V, Gap, Due) key(N) default (0, 2, 2); seat(peer, 5)@1..;
	 view(N, V + 1, 2 * G, T + G)@next :- view(N, V, G, Due), now(N, T), T >= Due;
	 leader(N, V % 3) :- view(N, V, _, _); ready(N) :- leader(N, L), seat(N, L);`,
}

// slowProgram finishes after about side² rounds, unless it is stuck.
func slowProgram(delay, livelock, property string, side int, stuck bool) string {
	finish := `done(N) :- ready(N);`
	if stuck {
		finish = `done(N) :- ready(N), N != "a";`
	}
	return strings.Join([]string{
		`// molly: loss=no`, `role peer = "a", "b"; persistent done;`,
		fmt.Sprintf("const Side = %d; const Length = %d;", side, side*side), delay, livelock, finish, property,
	}, "\n")
}

func TestLawSlowIsNotStuck(t *testing.T) {
	tier.Slow(t, "long searches")
	r := rand.New(rand.NewPCG(16, 0))
	for i := range volume.Tiered(2, len(delays), 10*len(delays)) {
		delay, livelock := delays[len(delays)-1-i%len(delays)], pick(r, livelocks...)
		property := pick(r, `pre(N) :- peer(N); post(N) :- done(N);`, `waits(N) :- peer(N), notin done(N); transient waits;`)
		// The stuck twin of a long wait may get no answer, but that of a short one must.
		for _, stuck := range []bool{false, true} {
			side := pick(r, 3, 5, 12)
			if !stuck {
				side = pick(r, 40, volume.Of(50, 70), volume.Of(70, 316))
			}
			text := slowProgram(delay, livelock, property, side, stuck)
			byVerify, byRun := calledStuck(t, text)
			if byVerify != stuck || byRun != stuck {
				t.Errorf("stuck: %v, but verify reports %v and run %v\n%s", stuck, byVerify, byRun, text)
			}
		}
	}
}

// A deadline at the end of the same waits is a violation of safety, which no run may miss.
func TestLawPendingIsNoPass(t *testing.T) {
	tier.Slow(t, "long runs")
	r := rand.New(rand.NewPCG(16, 1))
	for _, delay := range delays {
		for _, spared := range []bool{false, true} {
			side := pick(r, 3, 5, 12)
			if !spared {
				side = pick(r, 20, 40, volume.Of(50, 316))
			}
			text := slowProgram(delay, pick(r, livelocks...), `never("late") :- done("a");`, side, spared)
			q := must(must(molly.Parse(mainFile, text)).ChooseForRun(t.Context(), molly.Options{}, 0))
			holds := len(must(q.Run(t.Context(), nil)).Violated) == 0 && q.Unfinished == nil
			if holds != spared {
				t.Errorf("holds: %v, want %v (%v)\n%s", holds, spared, q.Unfinished, text)
			}
		}
	}
}

func calledStuck(t *testing.T, text string) (byVerify, byRun bool) {
	p := must(molly.Parse(mainFile, text))
	how := molly.ChooseOptions{Effort: 1}
	verdict := must(p.Choose(t.Context(), molly.Options{}, how)).Choice.Verdict
	q := must(p.ChooseForRun(t.Context(), molly.Options{}, 0))
	violated := len(must(q.Run(t.Context(), nil)).Violated) > 0
	return verdict.Kind == verify.Counterexample, violated && q.Undecided == nil
}
